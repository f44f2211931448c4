package org.candour.domain.form;

import java.net.URI;
import java.net.URISyntaxException;

/** Checks a link that the service will show to other people. */
public final class WebAddress {
  /** The maximum length, in characters. */
  public static final int LONGEST = 500;

  private WebAddress() {}

  /** Whether the text is an absolute https URL with a domain name and no user name or password. */
  public static boolean isValid(String text) {
    try {
      URI url = new URI(text);
      return text.length() <= LONGEST
          && text.codePoints().noneMatch(FieldKind::isIllegalInSingleLine)
          && "https".equalsIgnoreCase(url.getScheme())
          && url.getHost() != null
          && url.getHost().contains(".")
          && url.getUserInfo() == null;
    } catch (URISyntaxException malformed) {
      return false;
    }
  }
}
