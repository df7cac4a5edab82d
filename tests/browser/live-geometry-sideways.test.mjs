// The sandboxes on phones that are held sideways.

import { testEveryTry } from "./lib/legibility.mjs";

testEveryTry({ viewport: { width: 664, height: 390 }, hasTouch: true });
testEveryTry({ viewport: { width: 844, height: 390 }, hasTouch: true });
