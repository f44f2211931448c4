/**
 * Saves a posted form across a sign-in or a preview redirect, and restores it, so that users do not
 * lose what they typed.
 */
@NullMarked
package org.candour.web.common.savedforms;

import org.jspecify.annotations.NullMarked;
