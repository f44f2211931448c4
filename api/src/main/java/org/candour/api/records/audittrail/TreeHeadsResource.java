package org.candour.api.records.audittrail;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.time.Instant;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.proof.SignedTreeHead;
import org.jspecify.annotations.Nullable;

/**
 * REST endpoint for a partnership's signed tree heads, for parties that keep an independent copy.
 * Heads contain only hashes and counts, no case data.
 */
@Path("partnerships/{partnership}/heads")
public class TreeHeadsResource extends AbstractResource {
  @Inject TreeHeadSigner heads;

  /** Returns the next heads after the given counter, in order. */
  @GET
  public Heads after(@QueryParam("after") @Nullable String after) {
    long counter = QueryParams.nonNegative("after", after);
    return new Heads(
        heads.after(caller().user().partnership(), counter).stream().map(Head::of).toList());
  }

  public record Heads(List<Head> heads) implements JsonResponse {}

  /**
   * A signed tree head. The block is the signed text with its signature, in the format of a heads
   * file.
   */
  public record Head(long counter, Instant made, long leaves, long entries, String block) {
    static Head of(SignedTreeHead signedTreeHead) {
      return new Head(
          signedTreeHead.head().counter(),
          signedTreeHead.head().made(),
          signedTreeHead.head().leaves(),
          signedTreeHead.head().entries(),
          signedTreeHead.block());
    }
  }
}
