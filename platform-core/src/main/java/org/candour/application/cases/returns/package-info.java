/**
 * Application services for returns, an agency's answers to a request in a case: drafting by several
 * people, submission and withdrawal.
 */
@NullMarked
package org.candour.application.cases.returns;

import org.jspecify.annotations.NullMarked;
