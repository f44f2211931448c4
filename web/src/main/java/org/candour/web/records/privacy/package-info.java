/** The privacy and cookie notice, and the form on which a partnership completes it. */
@NullMarked
package org.candour.web.records.privacy;

import org.jspecify.annotations.NullMarked;
