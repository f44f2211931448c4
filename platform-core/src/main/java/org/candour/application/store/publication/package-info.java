/** The stored form of what the public page shows. */
@NullMarked
package org.candour.application.store.publication;

import org.jspecify.annotations.NullMarked;
