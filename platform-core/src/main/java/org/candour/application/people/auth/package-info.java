/**
 * Browser sessions, and forms saved for users whose session expired while they were writing.
 * Handles authentication only, never authorisation. Depends on the application layer (store and
 * clock), tenancy, CDI, MicroProfile Config and Jackson.
 */
@NullMarked
package org.candour.application.people.auth;

import org.jspecify.annotations.NullMarked;
