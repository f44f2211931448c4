package org.candour.config.error;

/**
 * A location in a document.
 *
 * @param path the keys that lead to it, such as {@code bodies.panel.quorum}; empty for the root
 * @param line 1-based
 * @param column 1-based
 */
public record SourceLocation(String path, int line, int column) {}
