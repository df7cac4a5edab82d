// The sandboxes on phones. The other screens have their own files, because the time limit is for a whole file.

import { testEveryTry } from "./lib/legibility.mjs";

testEveryTry({ viewport: { width: 390, height: 664 }, hasTouch: true });
testEveryTry({ viewport: { width: 360, height: 640 }, hasTouch: true });
