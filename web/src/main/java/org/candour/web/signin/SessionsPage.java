package org.candour.web.signin;

import java.util.List;
import org.candour.signin.SignedIn;
import org.candour.time.Civil;

/**
 * View model listing the user's active sessions.
 *
 * @param elsewhere whether there are sessions other than the current one
 */
public record SessionsPage(List<Line> lines, boolean elsewhere) {
  public record Line(String handle, String since, String seen, boolean here) {}

  static SessionsPage of(List<SignedIn> all) {
    return new SessionsPage(
        all.stream()
            .map(
                one ->
                    new Line(
                        one.handle(),
                        Civil.words(one.since()),
                        Civil.words(one.seen()),
                        one.here()))
            .toList(),
        all.stream().anyMatch(one -> !one.here()));
  }
}
