package org.candour.engine.meetings;

import java.net.URI;

/** Validates the URL for joining a meeting online. */
public final class JoiningLink {
  /** The validation message. */
  public static final String ASKS =
      "Enter the full joining link from the online meeting invitation, starting with https://";

  private static final int MAX_LENGTH = 1000;

  private JoiningLink() {}

  /**
   * Returns whether the text is an HTTPS URL with a host and no user info. It is sent to every
   * invitee, so it must be safe.
   */
  public static boolean isValid(String text) {
    try {
      URI link = URI.create(text);
      return text.length() <= MAX_LENGTH
          && "https".equalsIgnoreCase(link.getScheme())
          && link.getHost() != null
          && link.getUserInfo() == null;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
