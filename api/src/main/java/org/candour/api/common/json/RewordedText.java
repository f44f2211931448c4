package org.candour.api.common.json;

/**
 * A string in a response whose wording changed after the first release. Clients may compare or
 * parse it, so those that use the first description still get the original wording.
 */
public record RewordedText(String current, String original) {}
