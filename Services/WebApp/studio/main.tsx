// Starts the page of `larder studio`. Like the operators' commands it speaks English.
import { createRoot } from "react-dom/client";
import { useWords } from "../src/i18n/i18n";
import { applyTheme } from "../src/ui/theme";
import { App } from "./App";

/** The app's English texts, for its components. The build puts them here. */
declare const WORDS: Record<string, string>;

applyTheme();
useWords("en", WORDS);
createRoot(document.getElementById("studio")!).render(<App />);
