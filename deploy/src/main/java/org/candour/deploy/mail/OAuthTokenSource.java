package org.candour.deploy.mail;

import com.nimbusds.oauth2.sdk.ClientCredentialsGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.logging.Logger;

/** Gets access tokens for the mail server with the OAuth client credentials grant. */
public final class OAuthTokenSource {
  private static final Logger LOG = Logger.getLogger(OAuthTokenSource.class.getName());
  private static final Duration MARGIN = Duration.ofMinutes(2);
  private static final int SERVER_ERROR = 500;

  private final TokenRequest request;
  private final int timeoutMillis;
  private String token = "";
  private Instant renewAt = Instant.MIN;

  OAuthTokenSource(URI url, String client, String secret, String scope, Duration timeout) {
    this.request =
        new TokenRequest(
            url,
            new ClientSecretPost(new ClientID(client), new Secret(secret)),
            new ClientCredentialsGrant(),
            Scope.parse(scope));
    this.timeoutMillis = Math.toIntExact(timeout.toMillis());
  }

  /**
   * Returns a token, reusing the last one until shortly before it expires.
   *
   * @throws AuthenticationFailedException if the client is rejected, as when its secret has expired
   */
  synchronized String token() throws MessagingException {
    if (Instant.now().isAfter(renewAt)) {
      AccessToken issued = fetch();
      token = issued.getValue();
      renewAt = Instant.now().plusSeconds(issued.getLifetime()).minus(MARGIN);
    }
    return token;
  }

  /** Forgets a token that the mail server rejected. */
  synchronized void discard() {
    renewAt = Instant.MIN;
  }

  private AccessToken fetch() throws MessagingException {
    HTTPRequest http = request.toHTTPRequest();
    http.setConnectTimeout(timeoutMillis);
    http.setReadTimeout(timeoutMillis);
    http.setFollowRedirects(false);
    try {
      HTTPResponse answer = http.send();
      if (answer.getStatusCode() >= SERVER_ERROR) {
        throw new MessagingException("The token service is unavailable");
      }
      TokenResponse response = TokenResponse.parse(answer);
      if (response.indicatesSuccess()) {
        return response.toSuccessResponse().getTokens().getAccessToken();
      }
      ErrorObject error = response.toErrorResponse().getErrorObject();
      LOG.warning(
          () ->
              "The mail server's token service refused the client with status %d (%s). Check candour.mail.oauth.secret"
                  .formatted(answer.getStatusCode(), error.getCode()));
      throw new AuthenticationFailedException();
    } catch (IOException | ParseException e) {
      throw new MessagingException("The token service cannot be reached", e);
    }
  }
}
