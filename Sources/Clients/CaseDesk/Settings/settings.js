// Small helps for the settings. Every form works without the scripts of this folder.

// The menu is taller than a laptop's window.
document.querySelector(".settings > nav [aria-current]")?.scrollIntoView({ block: "nearest" });

// A running test of a mailbox or of the backup asks for its progress.
setTimeout(() => document.querySelector("[data-poll]")?.submit(), 1000);
