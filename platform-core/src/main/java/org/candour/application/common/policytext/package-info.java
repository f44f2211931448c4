/** Policy texts and templates, with the interface that the policy language implements. */
@NullMarked
package org.candour.application.common.policytext;

import org.jspecify.annotations.NullMarked;
