package org.candour.api.records.audittrail;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Base64;
import java.util.List;
import org.candour.api.common.filter.PublicEndpoint;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.proof.VerificationKey;

/**
 * REST endpoint for all public keys ever used to sign tree heads and exports. It is public so that
 * any recipient of an export can check its signature.
 */
@Path("record/keys")
@Produces(MediaType.APPLICATION_JSON)
@PublicEndpoint
@RequestScoped
public class SigningKeysResource {
  @Inject TreeHeadSigner heads;

  /** Lists the keys, with the current signing key last. */
  @GET
  public Keys keys() {
    List<Key> keys = heads.keys().stream().map(Key::of).toList();
    return new Keys(keys.get(keys.size() - 1).id(), keys);
  }

  /** The keys and the ID of the current signing key. */
  public record Keys(String signsNow, List<Key> keys) implements JsonResponse {}

  /** A public key, encoded as X.509 SubjectPublicKeyInfo in Base64. */
  public record Key(String id, String algorithm, String encoded) {
    static Key of(VerificationKey key) {
      return new Key(
          key.id(), "Ed25519", Base64.getEncoder().encodeToString(key.encoded().array()));
    }
  }
}
