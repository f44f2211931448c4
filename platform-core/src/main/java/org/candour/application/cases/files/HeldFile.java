package org.candour.application.cases.files;

import java.util.Map;
import org.candour.document.worker.FileContent;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AttachedFile;

/**
 * An upload that is stored but belongs to no entry yet.
 *
 * @param token names it in later requests
 * @param hash the SHA-256 of its content, in hex
 * @param opens false until any virus scan has passed it
 */
public record HeldFile(
    String token,
    String name,
    String hash,
    AttachedFile stored,
    boolean opens,
    FileContent content) {

  /** Returns the answers of the entry that attaches it. */
  public Map<String, Value> answers() {
    return Map.of(AttachedFile.NAME, new Value.Text(name), AttachedFile.HASH, new Value.Text(hash));
  }
}
