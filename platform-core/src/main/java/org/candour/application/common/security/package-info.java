/** The log of security events, which an operator can collect and alert on. */
@NullMarked
package org.candour.application.common.security;

import org.jspecify.annotations.NullMarked;
