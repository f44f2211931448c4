package org.candour.api.people.auth.oidc;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.TokenResponse;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.http.LoginFailedException;

/** Tries the OIDC provider with the client that signs users in, but without a user. */
public final class OidcProviderProbe {
  private final OidcProviderClient provider;

  private OidcProviderProbe(OidcProviderClient provider) {
    this.provider = provider;
  }

  /** Reads the discovery document, which must name the same issuer. */
  public static OidcProviderProbe discover(String issuer, String client, String secret, URI service)
      throws LoginFailedException {
    return new OidcProviderProbe(
        OidcProviderClient.discover(
            OidcSettings.of(issuer, client, secret, service, Duration.ZERO)));
  }

  /** Returns the JWKS URL in the discovery document. */
  public URI keysLocation() {
    return provider.metadata().getJWKSetURI();
  }

  /**
   * Redeems a code that was never issued, and returns the OAuth error code. The provider
   * authenticates the client first (RFC 6749, section 4.1.3), so {@code invalid_grant} means that
   * it did not refuse the secret.
   */
  public Optional<String> redeemUnknownCode() throws LoginFailedException {
    TokenResponse response =
        provider.requestTokens(new AuthorizationCode(), OidcLoginAttempt.start("/"));
    return response.indicatesSuccess()
        ? Optional.empty()
        : Optional.ofNullable(response.toErrorResponse().getErrorObject().getCode());
  }

  /**
   * Fetches a key set, and returns the ids of the keys that could sign an acceptable token.
   *
   * @throws ParseException if the response is not a JWKS
   */
  public static Set<String> signingKeys(URI location) throws IOException, ParseException {
    String keys = OidcProviderClient.keyRetriever().retrieveResource(location.toURL()).getContent();
    return JWKSet.parse(keys).getKeys().stream()
        .filter(OidcProviderProbe::canSign)
        .map(key -> String.valueOf(key.getKeyID()))
        .collect(Collectors.toSet());
  }

  private static boolean canSign(JWK key) {
    return !KeyUse.ENCRYPTION.equals(key.getKeyUse())
        && (key instanceof RSAKey
            || (key instanceof ECKey ec && ec.getCurve().equals(Curve.P_256)));
  }
}
