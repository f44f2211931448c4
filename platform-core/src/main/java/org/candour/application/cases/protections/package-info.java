/** Shows the business unit a case's protections, and keeps, lifts or narrows them. */
@NullMarked
package org.candour.application.cases.protections;

import org.jspecify.annotations.NullMarked;
