package org.candour.api.people.auth.oidc;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.candour.application.people.auth.SessionLimits;
import org.candour.http.PublicUrl;
import org.eclipse.microprofile.config.Config;

/**
 * The operator's OpenID Connect settings.
 *
 * @param issuer the issuer used for discovery, which also issues API clients' tokens
 * @param client this service's client ID
 * @param back the redirect URI after sign-in
 * @param signedOut the redirect URI after sign-out at the provider
 * @param fresh the maximum authentication age ({@code max_age}), after which the provider
 *     authenticates the user again
 */
record OidcSettings(
    String issuer, String client, String secret, URI back, URI signedOut, Duration fresh) {

  /**
   * Reads the settings. Returns empty if no client is configured, as in a demo or an API-only
   * deployment.
   */
  static Optional<OidcSettings> fromConfig(Config config, PublicUrl address, SessionLimits limits) {
    Optional<String> client = config.getOptionalValue("candour.sign-in.client", String.class);
    if (client.isEmpty()) {
      return Optional.empty();
    }
    Duration fresh =
        config.getOptionalValue("candour.sign-in.fresh", Duration.class).orElse(limits.idle());
    return Optional.of(
        of(
            config.getValue("mp.jwt.verify.issuer", String.class),
            client.get(),
            config.getValue("candour.sign-in.secret", String.class),
            required(address, "/"),
            fresh));
  }

  static OidcSettings of(String issuer, String client, String secret, URI service, Duration fresh) {
    return new OidcSettings(
        issuer,
        client,
        secret,
        service.resolve("/sign-in/back"),
        service.resolve("/signed-out"),
        fresh);
  }

  private static URI required(PublicUrl address, String path) {
    return address
        .resolve(path)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "Set "
                        + PublicUrl.SETTING
                        + ": it is required when candour.sign-in.client is set."));
  }
}
