package org.candour.web.people.auth;

import java.util.List;
import org.candour.http.LoginFailedException.Why;

/** View model for a failed sign-in, with advice on whether to retry. */
public record SignInFailedPage(int status, String title, List<String> paragraphs) {
  static SignInFailedPage of(Why why) {
    return switch (why) {
      case SILENT ->
          new SignInFailedPage(
              503,
              "You cannot sign in at the moment",
              List.of(
                  "The sign-in service is not responding. Try again in a few minutes.",
                  "If the problem continues, contact support."));
      case REFUSED ->
          new SignInFailedPage(
              403,
              "You have not been signed in",
              List.of(
                  "Your organisation’s sign-in service refused access, or you cancelled.",
                  "If you should have access, contact your organisation’s IT team."));
      case NOT_BEGUN ->
          new SignInFailedPage(
              400,
              "Start signing in again",
              List.of(
                  "This sign-in has expired. It was started too long ago or in another browser, or has already been used."));
      case UNPROVEN ->
          new SignInFailedPage(
              403,
              "You have not been signed in",
              List.of(
                  "We could not confirm your identity with your organisation’s sign-in service. Try again.",
                  "If the problem continues, contact support."));
    };
  }
}
