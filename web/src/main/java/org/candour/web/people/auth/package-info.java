/**
 * Pages for signing in and out, session expiry, saved forms and choosing a partnership. May depend
 * on shared web code, application services, sessions and authentication.
 */
@NullMarked
package org.candour.web.people.auth;

import org.jspecify.annotations.NullMarked;
