package org.candour.deploy.production;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.RSAKey;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECGenParameterSpec;
import org.candour.deploy.launch.Http;

/**
 * A key pair that signs test tokens.
 *
 * @param id the published key id
 * @param algorithm the algorithm's name in a JWT header
 * @param javaAlgorithm the algorithm's name in Java
 */
record JwtSigningKey(String id, String algorithm, String javaAlgorithm, KeyPair pair) {
  private static final int RSA_BITS = 2048;

  static JwtSigningKey rsa(String id) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(RSA_BITS);
    return new JwtSigningKey(id, "RS256", "SHA256withRSA", generator.generateKeyPair());
  }

  static JwtSigningKey ec(String id) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return new JwtSigningKey(
        id, "ES256", "SHA256withECDSAinP1363Format", generator.generateKeyPair());
  }

  /** Returns the same key pair with another id or algorithm. */
  JwtSigningKey as(String otherId, String otherAlgorithm, String otherHow) {
    return new JwtSigningKey(otherId, otherAlgorithm, otherHow, pair);
  }

  byte[] sign(String text) throws GeneralSecurityException {
    Signature signature = Signature.getInstance(javaAlgorithm);
    signature.initSign(pair.getPrivate());
    signature.update(text.getBytes(StandardCharsets.US_ASCII));
    return signature.sign();
  }

  /** Returns the public key as a JWK. */
  String jwk() {
    JWK key =
        pair.getPublic() instanceof RSAPublicKey rsa
            ? new RSAKey.Builder(rsa).build()
            : new ECKey.Builder(Curve.P_256, (ECPublicKey) pair.getPublic()).build();
    ObjectNode json = (ObjectNode) Http.json(key.toJSONString());
    return json.put("use", "sig").put("alg", algorithm).put("kid", id).toString();
  }
}
