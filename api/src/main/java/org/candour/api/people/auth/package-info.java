/**
 * Authentication: bearer tokens for API clients, sessions for pages, and token issuing in demo
 * mode. May depend on framework configuration and the platform core.
 */
@NullMarked
package org.candour.api.people.auth;

import org.jspecify.annotations.NullMarked;
