package org.candour.application.people.auth;

import java.time.Instant;

/**
 * One of a user's active sessions, as shown to them. Nothing is stored about the browser.
 *
 * @param handle identifies the session but grants no access
 * @param since when the user signed in
 * @param seen the time of the last request, or slightly earlier
 * @param here whether it is the current session
 */
public record ActiveSession(String handle, Instant since, Instant seen, boolean here) {}
