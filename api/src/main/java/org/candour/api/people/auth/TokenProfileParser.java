package org.candour.api.people.auth;

import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import org.candour.application.people.AccountProfile;

/** Reads an account's name and email address from an ID token or an access token. */
public final class TokenProfileParser {
  private TokenProfileParser() {}

  /**
   * The signature is not checked here, so the token must already have been validated. A token that
   * cannot be read proves no address.
   */
  public static AccountProfile parse(String validatedToken) {
    try {
      return AccountProfile.fromClaims(
          SignedJWT.parse(validatedToken).getJWTClaimsSet().getClaims());
    } catch (ParseException unreadable) {
      return AccountProfile.UNKNOWN;
    }
  }
}
