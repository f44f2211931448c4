package org.candour.api.auth.oidc;

import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationResponse;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import jakarta.inject.Inject;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.auth.TokenProfileParser;
import org.candour.application.auth.SessionLimits;
import org.candour.application.cdi.SingletonBean;
import org.candour.application.people.AccountProfile;
import org.candour.http.LoginFailedException;
import org.candour.http.LoginFailedException.Why;
import org.candour.http.OidcLogin;
import org.candour.http.PublicUrl;
import org.candour.http.ScopeRefusedException;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * Signs users in with OpenID Connect: the authorisation code flow with PKCE (S256), state and
 * nonce.
 *
 * <p>Discovery runs at the first sign-in and is retried until it succeeds, so the service can start
 * while the provider is unavailable.
 */
@SingletonBean
public class NimbusOidcLogin implements OidcLogin {
  /** Allowance for clock skew and for the time taken to redeem the code. */
  private static final Duration LEEWAY = Duration.ofMinutes(2);

  private final PublicUrl address;
  private final Optional<OidcSettings> settings;
  private final InstantSource clock;
  private volatile @Nullable OidcProviderClient provider;

  @Inject
  public NimbusOidcLogin(Config config, SessionLimits limits, InstantSource clock) {
    this(
        PublicUrl.fromConfig(),
        OidcSettings.fromConfig(config, PublicUrl.fromConfig(), limits),
        clock);
  }

  NimbusOidcLogin(PublicUrl address, Optional<OidcSettings> settings, InstantSource clock) {
    this.address = address;
    this.settings = settings;
    this.clock = clock;
  }

  @Override
  public boolean isConfigured() {
    return settings.isPresent();
  }

  @Override
  public LoginRedirect startLogin(String to) throws LoginFailedException {
    return startLogin(to, new Scope("openid", "email", "profile"));
  }

  private LoginRedirect startLogin(String to, Scope scope) throws LoginFailedException {
    OidcLoginAttempt attempt = OidcLoginAttempt.start(to);
    URI authorisationUrl =
        new AuthenticationRequest.Builder(
                ResponseType.CODE,
                scope,
                new ClientID(requireSettings().client()),
                requireSettings().back())
            .endpointURI(provider().metadata().getAuthorizationEndpointURI())
            .state(attempt.state())
            .nonce(attempt.nonce())
            .codeChallenge(attempt.verifier(), CodeChallengeMethod.S256)
            .maxAge(Math.toIntExact(requireSettings().fresh().toSeconds()))
            .build()
            .toURI();
    return new LoginRedirect(authorisationUrl, attempt.cookie(address));
  }

  @Override
  public LoginResult completeLogin(@Nullable String query, Map<String, String> cookies)
      throws LoginFailedException, ScopeRefusedException {
    AuthorizationResponse response = read(query);
    OidcLoginAttempt attempt =
        Optional.ofNullable(response.getState())
            .flatMap(state -> findAttempt(state, cookies))
            .orElseThrow(
                () ->
                    new LoginFailedException(
                        Why.NOT_BEGUN, "no sign-in was started in this browser"));
    if (!response.indicatesSuccess()
        && OAuth2Error.INVALID_SCOPE.equals(response.toErrorResponse().getErrorObject())) {
      LoginRedirect retry = startLogin(attempt.to(), new Scope("openid"));
      throw new ScopeRefusedException(
          retry.address(), List.of(attempt.expiredCookie(address), retry.cookie()));
    }
    JWT token = provider().redeem(code(response), attempt);
    IDTokenClaimsSet claims = provider().verify(token, attempt);
    requireRecentAuthentication(claims);
    return new LoginResult(
        claims.getSubject().getValue(),
        token.serialize(),
        attempt.to(),
        attempt.expiredCookie(address));
  }

  @Override
  public AccountProfile profile(String ticket) {
    return TokenProfileParser.parse(ticket);
  }

  @Override
  public Optional<URI> logoutUrl(String ticket) {
    try {
      URI logoutEndpoint = provider().metadata().getEndSessionEndpointURI();
      JWT token = JWTParser.parse(ticket);
      return Optional.ofNullable(logoutEndpoint)
          .map(at -> new LogoutRequest(at, token, requireSettings().signedOut(), null).toURI());
    } catch (LoginFailedException | java.text.ParseException notThere) {
      return Optional.empty();
    }
  }

  private Optional<OidcLoginAttempt> findAttempt(State state, Map<String, String> cookies) {
    return OidcLoginAttempt.of(state, cookies, address);
  }

  private AuthorizationResponse read(@Nullable String query) throws LoginFailedException {
    try {
      return AuthorizationResponse.parse(
          URI.create(requireSettings().back() + "?" + Optional.ofNullable(query).orElse("")));
    } catch (ParseException | IllegalArgumentException e) {
      throw new LoginFailedException(Why.NOT_BEGUN, "the request is not a sign-in response", e);
    }
  }

  /**
   * Returns the authorisation code if the response is successful and from the configured issuer.
   */
  private AuthorizationCode code(AuthorizationResponse response) throws LoginFailedException {
    boolean issuerMatches =
        response.getIssuer() == null
            ? !provider().metadata().supportsAuthorizationResponseIssuerParam()
            : response.getIssuer().getValue().equals(requireSettings().issuer());
    if (!issuerMatches) {
      throw new LoginFailedException(Why.UNPROVEN, "the response is from a different issuer");
    }
    if (!response.indicatesSuccess()) {
      throw new LoginFailedException(
          Why.REFUSED, "the issuer says " + response.toErrorResponse().getErrorObject().getCode());
    }
    AuthorizationCode code = response.toSuccessResponse().getAuthorizationCode();
    if (code == null) {
      throw new LoginFailedException(Why.UNPROVEN, "the response has no authorisation code");
    }
    return code;
  }

  /**
   * Rejects an authentication older than {@code max_age}, which would defeat the local session
   * timeouts.
   */
  private void requireRecentAuthentication(IDTokenClaimsSet claims) throws LoginFailedException {
    Instant since = clock.instant().minus(requireSettings().fresh()).minus(LEEWAY);
    if (claims.getAuthenticationTime() == null
        || claims.getAuthenticationTime().toInstant().isBefore(since)) {
      throw new LoginFailedException(
          Why.UNPROVEN, "the ID token does not say that the sign-in is recent (auth_time)");
    }
  }

  private OidcSettings requireSettings() {
    return settings.orElseThrow(() -> new IllegalStateException("OIDC login is not configured"));
  }

  private OidcProviderClient provider() throws LoginFailedException {
    OidcProviderClient found = provider;
    if (found == null) {
      found = OidcProviderClient.discover(requireSettings());
      provider = found;
    }
    return found;
  }
}
