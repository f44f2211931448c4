/** The documents of a review: their versions, comments and sign-off. */
@NullMarked
package org.candour.engine.documents;

import org.jspecify.annotations.NullMarked;
