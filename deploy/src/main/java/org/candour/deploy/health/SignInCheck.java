package org.candour.deploy.health;

import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.api.people.auth.oidc.OidcProviderProbe;
import org.candour.deploy.check.CheckResult;
import org.candour.http.LoginFailedException;

/**
 * Tries the OIDC provider, for the metrics and the command.
 *
 * @param settings finds a setting by name
 */
record SignInCheck(Function<String, Optional<String>> settings) {
  private static final String ISSUER = "mp.jwt.verify.issuer";
  private static final String LOCATION = "mp.jwt.verify.publickey.location";
  private static final String CLIENT = "candour.sign-in.client";
  private static final String SECRET = "candour.sign-in.secret";
  private static final String PUBLIC_URL = "candour.address.public";
  private static final String PRIVATE_CA =
      " If its certificate is from a private CA, add that to Java's trust store.";

  /** Returns whether there is a provider that could stop answering. */
  boolean hasProvider() {
    return settings.apply(CLIENT).isPresent() || keysUrl().isPresent();
  }

  /**
   * Checks only that the provider serves its discovery document and keys. This is for frequent use,
   * because the provider logs each trial of the secret as a failed sign-in.
   */
  CheckResult availability() {
    if (settings.apply(CLIENT).isEmpty()) {
      return apiKeys(Set.of());
    }
    try {
      return requireAny(OidcProviderProbe.signingKeys(discover().keysLocation()));
    } catch (LoginFailedException | IOException | ParseException e) {
      return unavailable(e);
    }
  }

  /** Also checks the keys for API tokens, and the client secret. */
  CheckResult run() {
    if (settings.apply(ISSUER).isEmpty()) {
      return CheckResult.skipped(ISSUER + " is not set.");
    }
    if (settings.apply(CLIENT).isEmpty()) {
      return CheckResult.combine(
          List.of(
              CheckResult.warning("No one can sign in to the pages. Set " + CLIENT + "."),
              apiKeys(Set.of())));
    }
    for (String name : List.of(SECRET, PUBLIC_URL)) {
      if (settings.apply(name).isEmpty()) {
        return CheckResult.failure("The provider was not tried. Set " + name + ".");
      }
    }
    try {
      OidcProviderProbe provider = discover();
      Set<String> keys = OidcProviderProbe.signingKeys(provider.keysLocation());
      return CheckResult.combine(List.of(requireAny(keys), apiKeys(keys), secret(provider)));
    } catch (LoginFailedException | IOException | ParseException e) {
      return unavailable(e);
    }
  }

  private OidcProviderProbe discover() throws LoginFailedException {
    return OidcProviderProbe.discover(
        required(ISSUER), required(CLIENT), required(SECRET), URI.create(required(PUBLIC_URL)));
  }

  private CheckResult unavailable(Exception cause) {
    return CheckResult.failure(
        "The discovery document or keys of " + required(ISSUER) + " cannot be used",
        cause,
        "Check that the provider is running and names itself exactly as in "
            + ISSUER
            + "."
            + PRIVATE_CA);
  }

  private CheckResult requireAny(Set<String> keys) {
    return keys.isEmpty()
        ? CheckResult.failure("The provider has no RS256 or ES256 signing key. Add one there.")
        : CheckResult.ok(required(ISSUER) + " publishes its signing keys.");
  }

  /** Checks the keys that verify API tokens, against the provider's own if those are known. */
  private CheckResult apiKeys(Set<String> providerKeys) {
    Optional<String> url = keysUrl();
    if (url.isEmpty()) {
      return CheckResult.skipped("The keys for API tokens are not at a URL, and were not tried.");
    }
    try {
      Set<String> keys = OidcProviderProbe.signingKeys(URI.create(url.get()));
      return !providerKeys.isEmpty() && Collections.disjoint(keys, providerKeys)
          ? CheckResult.failure(
              LOCATION + " has none of the issuer's keys. Set it to the provider's jwks_uri.")
          : requireAny(keys);
    } catch (ParseException e) { // the server also accepts a single key, as PEM or a JWK
      return CheckResult.warning(
          LOCATION + " does not return a key set (JWKS). Set it to the provider's jwks_uri.");
    } catch (IOException e) {
      return CheckResult.failure(
          "The keys for API tokens cannot be read", e, "Check " + LOCATION + "." + PRIVATE_CA);
    }
  }

  private CheckResult secret(OidcProviderProbe provider) {
    String client = required(CLIENT);
    try {
      return switch (provider.redeemUnknownCode().orElse("")) {
        case "invalid_grant" -> CheckResult.ok("It did not refuse the secret of " + client + ".");
        case "invalid_client", "unauthorized_client" ->
            CheckResult.failure(
                "The provider refused the client %s. Check %s and %s."
                    .formatted(client, CLIENT, SECRET));
        default -> secretUnknown();
      };
    } catch (LoginFailedException e) {
      return e.why() == LoginFailedException.Why.SILENT
          ? CheckResult.failure("The token endpoint does not work", e, "Check the provider's log.")
          : secretUnknown();
    }
  }

  private static CheckResult secretUnknown() {
    return CheckResult.warning(
        "The provider's answer does not show whether the client secret is right. Try signing in.");
  }

  private Optional<String> keysUrl() {
    return settings.apply(LOCATION).filter(location -> location.matches("https?://.*"));
  }

  private String required(String name) {
    return settings.apply(name).orElseThrow();
  }
}
