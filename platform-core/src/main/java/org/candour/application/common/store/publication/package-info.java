/** The stored form of what the public page shows. */
@NullMarked
package org.candour.application.common.store.publication;

import org.jspecify.annotations.NullMarked;
