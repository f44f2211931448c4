package org.candour.api.people.auth;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.Optional;
import org.candour.http.Rejection;

/**
 * Names what the application server demands of a token beyond the usual checks, because it logs no
 * reason. The token is unverified, so nothing from it reaches the log.
 */
public final class TokenDiagnosis {
  private TokenDiagnosis() {}

  /** Returns the known defect of the token in an {@code Authorization} header, if it has one. */
  public static Optional<Rejection> of(String authorization) {
    try {
      SignedJWT token =
          SignedJWT.parse(authorization.substring(authorization.lastIndexOf(' ') + 1));
      JWTClaimsSet claims = token.getJWTClaimsSet();
      if (!JOSEObjectType.JWT.equals(token.getHeader().getType())) {
        return Optional.of(Rejection.TOKEN_TYPE);
      }
      if (claims.getJWTID() == null) {
        return Optional.of(Rejection.TOKEN_WITHOUT_JTI);
      }
      return claims.getIssueTime() == null
          ? Optional.of(Rejection.TOKEN_WITHOUT_IAT)
          : Optional.empty();
    } catch (ParseException | RuntimeException malformed) {
      return Optional.empty();
    }
  }
}
