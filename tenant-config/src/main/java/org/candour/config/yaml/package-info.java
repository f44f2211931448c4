/**
 * Parses YAML into a tree in which every node has its source location, within limits on size, depth
 * and time. May depend on the validation errors and the YAML parser.
 */
@NullMarked
package org.candour.config.yaml;

import org.jspecify.annotations.NullMarked;
