/**
 * Format-preserving YAML editing: changes one node and leaves every other byte, including comments,
 * order and style. Also merges concurrent changes node by node. May depend on the node tree, the
 * validation errors and the YAML parser.
 */
@NullMarked
package org.candour.config.edit;

import org.jspecify.annotations.NullMarked;
