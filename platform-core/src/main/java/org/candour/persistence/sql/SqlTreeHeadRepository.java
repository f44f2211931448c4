package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.records.audittrail.TreeHeadRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;
import org.candour.proof.MerkleLeaf;
import org.candour.proof.SignedTreeHead;
import org.candour.proof.StampedLeaf;
import org.candour.proof.TreeHead;
import org.candour.proof.VerificationKey;

/** The JDBC repository for signed tree heads and their leaves. */
public record SqlTreeHeadRepository(Sql sql) implements TreeHeadRepository {
  private static final String LEAF =
      "head_leaf (partnership, counter, kind, id, place, hash, entries)";

  @Override
  public List<VerificationKey> keys(PartnershipId partnership) {
    return sql.query(
        "select key_id, encoded from head_key where partnership = ? order by key_id",
        row -> new VerificationKey(row.getString(1), ByteString.of(row.getBytes(2))),
        List.of(partnership));
  }

  @Override
  public boolean addKey(PartnershipId partnership, VerificationKey key, Instant at) {
    return keys(partnership).stream().noneMatch(key::equals)
        && sql.changes(
            "insert into head_key (partnership, key_id, encoded, known_since)"
                + " values (?, ?, ?, ?)",
            partnership,
            key.id(),
            key.encoded(),
            SqlTimestamps.forStorage(at));
  }

  @Override
  public Optional<SignedTreeHead> newest(PartnershipId partnership) {
    return sql.queryFirst(
        "select text, signature from signed_head where partnership = ?"
            + " order by counter desc limit 1",
        SqlTreeHeadRepository::head,
        List.of(partnership));
  }

  @Override
  public List<SignedTreeHead> after(PartnershipId partnership, long counter, int maximum) {
    return sql.query(
        "select text, signature from signed_head where partnership = ? and counter > ?"
            + " order by counter limit ?",
        SqlTreeHeadRepository::head,
        List.of(partnership, counter, maximum));
  }

  private static SignedTreeHead head(ResultSet row) throws SQLException {
    return new SignedTreeHead(
        TreeHead.parse(ByteString.of(row.getBytes(1)).utf8()), ByteString.of(row.getBytes(2)));
  }

  @Override
  public List<MerkleLeaf> leaves(PartnershipId partnership) {
    return sql.query(
        "select l.kind, l.id, l.place, l.hash, l.entries from head_leaf l join"
            + " (select kind, id, max(counter) as newest from head_leaf where partnership = ?"
            + " group by kind, id) n on n.kind = l.kind and n.id = l.id and n.newest = l.counter"
            + " where l.partnership = ?",
        SqlTreeHeadRepository::leaf,
        List.of(partnership, partnership));
  }

  static MerkleLeaf leaf(ResultSet row) throws SQLException {
    return new MerkleLeaf(
        MerkleLeaf.Kind.of(row.getString("kind")),
        row.getString("id"),
        row.getLong("place"),
        ByteString.of(row.getBytes("hash")),
        ByteString.of(row.getBytes("entries")));
  }

  /** Maps a leaf with the first head that includes it. The query must join {@code signed_head}. */
  static StampedLeaf stamped(ResultSet row) throws SQLException {
    return new StampedLeaf(
        row.getLong("counter"), SqlTimestamps.read(row, "made_at").orElseThrow(), leaf(row));
  }

  @Override
  public void append(PartnershipId partnership, SignedTreeHead signed, List<MerkleLeaf> anew) {
    TreeHead head = signed.head();
    sql.update(
        "insert into signed_head (partnership, counter, key_id, made_at, text, signature)"
            + " values (?, ?, ?, ?, ?, ?)",
        partnership,
        head.counter(),
        head.key(),
        SqlTimestamps.forStorage(head.made()),
        ByteString.utf8(head.text()),
        signed.signature());
    sql.insert(
        LEAF,
        anew.stream()
            .map(
                leaf ->
                    List.of(
                        partnership,
                        head.counter(),
                        leaf.kind().code(),
                        leaf.id(),
                        leaf.sequence(),
                        leaf.hash().array(),
                        leaf.entries().array()))
            .toList());
  }

  @Override
  public List<String> erased(PartnershipId partnership, List<String> subjects) {
    List<String> erased = new ArrayList<>(erasedValues(partnership, subjects));
    if (subjects.isEmpty() || subjects.contains(Ids.ofPartnership(partnership))) {
      new SqlPublicReferralRepository(sql)
          .inState(partnership, PublicReferralRow.State.ERASED)
          .forEach(row -> erased.add(PUBLIC_REFERRAL + " " + row.reference()));
    }
    return erased;
  }

  private List<String> erasedValues(PartnershipId partnership, List<String> subjects) {
    return subjects.isEmpty()
        ? erasedIn(partnership, subjects)
        : Sql.batches(subjects).stream()
            .flatMap(batch -> erasedIn(partnership, batch).stream())
            .sorted()
            .toList();
  }

  private List<String> erasedIn(PartnershipId partnership, List<String> subjects) {
    return sql.strings(
        "select concat(subject, ' ', id) from personal_value where partnership = ?"
            + " and erased_at is not null"
            + (subjects.isEmpty() ? "" : " and subject in (" + Sql.placeholders(subjects) + ")")
            + " order by subject, id",
        List.of(partnership, subjects));
  }

  @Override
  public List<End> ends(PartnershipId partnership) {
    // Grouping by the whole start of the index lets the server skip to the end of each journal.
    return sql.query(
        "select e.subject, e.place, e.hash from (select subject, max(place) as place"
            + " from journal_entry force index (journal_entry_hash) where partnership = ? group by partnership, subject) m"
            + " straight_join journal_entry e force index (journal_entry_hash) on e.subject = m.subject and e.place = m.place"
            + " where e.partnership = ? order by m.subject",
        row -> new End(row.getString(1), row.getLong(2), ByteString.of(row.getBytes(3))),
        List.of(partnership, partnership));
  }

  @Override
  public Map<String, List<Link>> links(PartnershipId partnership, List<String> subjects) {
    Map<String, List<Link>> links = new HashMap<>();
    if (subjects.isEmpty()) {
      return links;
    }
    String each = Sql.placeholders(subjects);
    sql.query(
            "select subject, place, previous_hash, hash from journal_entry force index (primary)"
                + " where partnership = ? and subject in ("
                + each
                + ") order by subject, place",
            row ->
                Map.entry(
                    row.getString(1),
                    new Link(
                        row.getLong(2),
                        ByteString.of(row.getBytes(3)),
                        ByteString.of(row.getBytes(4)))),
            List.of(partnership, subjects))
        .forEach(e -> links.computeIfAbsent(e.getKey(), s -> new ArrayList<>()).add(e.getValue()));
    return links;
  }
}
