/** The repositories for findings, bulletins, learning events and surveys. */
@NullMarked
package org.candour.application.common.store.learning;

import org.jspecify.annotations.NullMarked;
