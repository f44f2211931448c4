/** The catalogue of the framework language: its keys, their types and their groups. */
@NullMarked
package org.candour.config.schema;

import org.jspecify.annotations.NullMarked;
