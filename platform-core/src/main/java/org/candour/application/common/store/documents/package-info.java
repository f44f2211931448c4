/** Repositories for the documents of a review. */
@NullMarked
package org.candour.application.common.store.documents;

import org.jspecify.annotations.NullMarked;
