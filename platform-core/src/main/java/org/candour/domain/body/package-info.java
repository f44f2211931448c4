/**
 * Agencies, posts and bodies, with their case-dependent seats, chairs, appointments and attendance.
 * Depends only on the basic domain types: criteria, tenancy, time and rules.
 */
@NullMarked
package org.candour.domain.body;

import org.jspecify.annotations.NullMarked;
