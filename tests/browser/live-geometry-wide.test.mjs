// The sandboxes in a post and on a laptop.

import { testEveryTry } from "./lib/legibility.mjs";

testEveryTry({ viewport: { width: 680, height: 768 } });
testEveryTry({ viewport: { width: 1366, height: 768 } });
