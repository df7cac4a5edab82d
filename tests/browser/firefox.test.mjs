// The smoke tests and Live's sandboxes again, in Firefox.

import { describe } from "node:test";

process.env.FAULTLINE_BROWSER = "firefox";

describe("the user journeys in Firefox", () => import("./journeys.test.mjs"));
describe("Live in Firefox", () => import("./live.test.mjs"));
