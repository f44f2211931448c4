package org.candour.application.common.journal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.PartnershipRepository;
import org.candour.application.common.store.RefusalRow;
import org.candour.application.common.store.StoredEntry;
import org.candour.domain.journal.HashChain;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * Serialises a refusal as an entry in the partnership's hash chain of refusals.
 *
 * <p>It has the form of a journal entry, so the same signed tree heads and verification cover it.
 * The format is fixed permanently and contains no user-entered text.
 */
public final class RefusalEntry {
  /** The subject id of a partnership's journal of refusals. */
  public static final String SUBJECT = "refusals";

  private static final String KIND = "refused";
  private static final String CASE = "case";
  private static final String MEETING = "meeting";

  private RefusalEntry() {}

  /**
   * Builds the next entry in the chain.
   *
   * @param last the previous entry; empty for the first
   * @param newest the partnership's framework and calendar versions at that time
   */
  public static StoredEntry next(
      PartnershipId partnership,
      Optional<StoredEntry> last,
      PartnershipRepository.Newest newest,
      RefusalRow refusal,
      Instant now) {
    Instant recorded = last.map(StoredEntry::recorded).filter(now::isBefore).orElse(now);
    long sequence = last.map(StoredEntry::sequence).orElse(0L) + 1;
    ByteString previous =
        last.map(StoredEntry::hash).orElseGet(() -> ByteString.of(HashChain.start()));
    byte[] content = write(refusal, recorded, newest);
    return new StoredEntry(
        SUBJECT,
        SUBJECT,
        sequence,
        KIND,
        JournalFormat.NUMBER,
        refusal.at(),
        Optional.empty(),
        recorded,
        refusal.person(),
        newest.framework(),
        newest.calendar(),
        ByteString.of(content),
        previous,
        ByteString.of(
            HashChain.next(
                previous.array(),
                partnership.value(),
                SUBJECT,
                sequence,
                JournalFormat.NUMBER,
                content)));
  }

  private static byte[] write(
      RefusalRow refusal, Instant recorded, PartnershipRepository.Newest newest) {
    ObjectNode entry = JournalFormat.JSON.createObjectNode();
    ObjectNode stamp = entry.putObject("stamp");
    stamp.put("happened", refusal.at().toString());
    stamp.put("recorded", recorded.toString());
    stamp.putObject("by").put("person", refusal.person().value());
    stamp.put("framework", newest.framework());
    stamp.put("calendar", newest.calendar());
    ObjectNode event = entry.putObject("what");
    event.put("kind", KIND);
    event.put("operation", refusal.operation());
    refusal.about().ifPresent(about -> event.put(about.indexOf('/') < 0 ? CASE : MEETING, about));
    ArrayNode rules = event.putArray("rules");
    refusal.ruleIds().forEach(rules::add);
    event.put("stale", refusal.stale());
    try {
      return JournalFormat.JSON.writeValueAsBytes(entry);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Parses the refusal from a stored entry. */
  public static RefusalRow read(StoredEntry link) {
    JsonNode event = eventOf(link);
    List<String> rules = new ArrayList<>();
    event.path("rules").forEach(rule -> rules.add(rule.asText()));
    return new RefusalRow(
        link.person(),
        link.happenedFrom(),
        event.path("operation").asText(),
        Optional.ofNullable(event.get(CASE))
            .or(() -> Optional.ofNullable(event.get(MEETING)))
            .map(JsonNode::asText),
        rules,
        event.path("stale").asBoolean());
  }

  private static JsonNode eventOf(StoredEntry link) {
    try {
      return JournalFormat.JSON.readTree(link.content().array()).path("what");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
