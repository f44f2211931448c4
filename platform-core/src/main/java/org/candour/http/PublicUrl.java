package org.candour.http;

import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * The public base URL of this service, from the setting {@value #SETTING}.
 *
 * <p>It cannot be taken from a request behind a TLS-terminating proxy: the client controls the
 * {@code Host} header, and the last hop is plain HTTP.
 *
 * <p>The value is an origin: scheme, host and optional port. It must be {@code https}; {@code http}
 * is accepted only for localhost, for local trials. Without the setting, nothing that needs an
 * absolute URL may be generated.
 *
 * @param origin the origin, without a trailing slash
 */
public record PublicUrl(Optional<URI> origin) {
  public static final String SETTING = "candour.address.public";

  private static final Pattern HTTPS_ORIGIN =
      Pattern.compile("https://(?:[A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+\\])(?::[0-9]{1,5})?/?");
  private static final Pattern LOCALHOST_ORIGIN =
      Pattern.compile("http://(?:localhost|127\\.0\\.0\\.1|\\[::1\\])(?::[0-9]{1,5})?/?");

  /** Reads the configured URL from MicroProfile Config. */
  public static PublicUrl fromConfig() {
    return of(ConfigProvider.getConfig().getOptionalValue(SETTING, String.class));
  }

  /**
   * Parses the value of the setting.
   *
   * @throws IllegalArgumentException if it is not a valid origin
   */
  public static PublicUrl of(Optional<String> setting) {
    return new PublicUrl(
        setting.map(String::strip).filter(text -> !text.isEmpty()).map(PublicUrl::parse));
  }

  /** Returns whether clients reach the service over HTTPS. */
  public boolean isHttps() {
    return origin.map(URI::getScheme).filter("https"::equals).isPresent();
  }

  /** Resolves a path to an absolute URL. Returns empty if the setting is absent. */
  public Optional<URI> resolve(String path) {
    return origin.map(known -> known.resolve(path));
  }

  /**
   * Returns a cookie's name. With HTTPS it has the {@code __Host-} prefix, so that browsers reject
   * a cookie set over plain HTTP, by a sibling domain or for a sub-path.
   */
  public String cookieName(String plain) {
    return isHttps() ? "__Host-" + plain : plain;
  }

  /** Returns the attributes that restrict a cookie to this service. */
  public String cookieAttributes(String sameSite) {
    return "; Path=/; HttpOnly; SameSite=" + sameSite + (isHttps() ? "; Secure" : "");
  }

  private static URI parse(String url) {
    if (!HTTPS_ORIGIN.matcher(url).matches() && !LOCALHOST_ORIGIN.matcher(url).matches()) {
      throw new IllegalArgumentException(
          SETTING + " must be a URL such as https://candour.example.org, without a path.");
    }
    return URI.create(url.replaceAll("/$", "").toLowerCase(Locale.ROOT));
  }
}
