package org.candour.proof;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * The in-memory audit trail of a small partnership, in the format that the service writes, for
 * tests to tamper with.
 */
final class InMemoryAuditTrail implements AuditTrailSnapshot {
  static final String NAME = "northshire";
  static final Instant BEGAN = Instant.parse("2026-01-14T09:15:00Z");

  final SigningKey key = SigningKey.generate();
  final List<VerificationKey> keys = new ArrayList<>(List.of(key.publicKey()));
  final List<SignedTreeHead> heads = new ArrayList<>();
  final List<StampedLeaf> leaves = new ArrayList<>();
  final List<Text> texts = new ArrayList<>();
  final Map<String, JournalIdentity> journals = new TreeMap<>();
  final Map<String, List<AuditEntryRow>> rows = new HashMap<>();
  final Map<String, List<AuditValueRow>> values = new HashMap<>();
  final Map<Integer, Long> numbers = new HashMap<>();
  final Set<String> references = new HashSet<>();
  final Map<String, String> listed = new HashMap<>();
  Optional<Map<String, String>> appointed = Optional.empty();
  private final Map<String, MerkleLeaf> newest = new LinkedHashMap<>();
  private final List<String> toRead = new ArrayList<>();
  private boolean reading;

  InMemoryAuditTrail() {
    text(MerkleLeaf.Kind.FRAMEWORK, "name: Northshire");
    text(MerkleLeaf.Kind.CALENDAR, "");
  }

  final void text(MerkleLeaf.Kind kind, String content) {
    ByteString text = ByteString.utf8(content);
    texts.add(new Text(MerkleLeaf.ofText(kind, 1, Sha256.of(text.raw())), text));
  }

  /** Creates a case with its opening entry and some facts. */
  String open(int number) {
    String id = "case-" + number;
    String reference = "NS-2026-000" + number;
    journals.put(id, new JournalIdentity(id, "case", Optional.of(reference), Optional.empty()));
    references.add(reference);
    numbers.put(2026, (long) number);
    append(id, "{\"kind\":\"case-opened\",\"reference\":\"" + reference + "\"}");
    facts(id, "Alex", 2);
    facts(id, "Sam", 3);
    return id;
  }

  /** Appends a facts entry with one personal value. */
  void facts(String id, String name, int place) {
    ByteString salt = ByteString.utf8("0123456789abcdef" + place);
    ByteString content = ByteString.utf8("{\"is\":\"text\",\"text\":\"" + name + "\"}");
    String value = id + "-value-" + place;
    append(
        id,
        "{\"kind\":\"facts-recorded\",\"answers\":{\"name\":{\"is\":\"personal\",\"id\":\""
            + value
            + "\",\"commitment\":\""
            + Sha256.commitment(salt, content).hex()
            + "\"}}}");
    values
        .computeIfAbsent(id, i -> new ArrayList<>())
        .add(
            new AuditValueRow(
                id,
                place,
                value,
                Optional.of(salt),
                Optional.of(content),
                Optional.empty(),
                false));
  }

  static AuditValueRow at(AuditValueRow v, long sequence) {
    return new AuditValueRow(
        v.subject(), sequence, v.id(), v.salt(), v.content(), v.erased(), v.withheld());
  }

  void append(String id, String what) {
    List<AuditEntryRow> all = rows.computeIfAbsent(id, i -> new ArrayList<>());
    ByteString previous = all.isEmpty() ? Sha256.START : all.get(all.size() - 1).hash();
    all.add(row(id, all.size() + 1, previous, what));
  }

  static AuditEntryRow row(String id, long sequence, ByteString previous, String what) {
    ByteString content =
        ByteString.utf8(
            "{\"stamp\":{\"happened\":\"2026-01-14\",\"recorded\":\"2026-01-14T09:15:00Z\",\"by\":"
                + "{\"person\":\"mo\"},\"framework\":1,\"calendar\":1},\"what\":"
                + what
                + ",\"verdict\":{\"criteria\":{},\"marks\":[]}}");
    ByteString hash = Sha256.entry(previous, NAME, id, sequence, 1, content);
    return new AuditEntryRow(
        id, sequence, 1, previous, hash, Optional.of(content), ParsedEntry.of(content).columns());
  }

  /** Signs a tree head over everything so far. */
  void sign() {
    signWith(key);
  }

  void signWith(SigningKey by) {
    if (!keys.contains(by.publicKey())) {
      keys.add(by.publicKey());
    }
    long counter = heads.size() + 1L;
    Instant made = BEGAN.plusSeconds(300 * counter);
    PartnershipMerkleTree tree = new PartnershipMerkleTree();
    texts.forEach(t -> tree.put(t.leaf()));
    journals
        .keySet()
        .forEach(
            id -> {
              MerkleFrontier entries = new MerkleFrontier();
              List<AuditEntryRow> all = rows.getOrDefault(id, List.of());
              all.forEach(r -> entries.add(Merkle.leaf(r.hash())));
              ByteString last = all.get(all.size() - 1).hash();
              tree.put(
                  new MerkleLeaf(MerkleLeaf.Kind.JOURNAL, id, all.size(), last, entries.root()));
            });
    tree.leaves().stream()
        .filter(l -> !l.equals(newest.get(l.key())))
        .forEach(
            l -> {
              newest.put(l.key(), l);
              leaves.add(new StampedLeaf(counter, made, l));
            });
    ByteString previous =
        heads.isEmpty() ? TreeHead.start() : heads.get(heads.size() - 1).head().hash();
    heads.add(
        by.sign(
            new TreeHead(
                NAME,
                counter,
                made,
                tree.size(),
                tree.entries(),
                tree.root(),
                previous,
                by.publicKey().id())));
  }

  /** Removes all heads, so that they can be signed again. */
  void clearHeads() {
    heads.clear();
    leaves.clear();
    newest.clear();
  }

  /** Rolls back to a backup taken when this head was the newest. */
  void restore(long counter) {
    heads.removeIf(h -> h.head().counter() > counter);
    leaves.removeIf(l -> l.counter() > counter);
    newest.clear();
    leaves.forEach(l -> newest.put(l.leaf().key(), l.leaf()));
    journals.keySet().removeIf(id -> !newest.containsKey("journal " + id));
    references.clear();
    journals.forEach(
        (id, journal) -> {
          long last = newest.get("journal " + id).sequence();
          rows.get(id).removeIf(r -> r.sequence() > last);
          values.getOrDefault(id, new ArrayList<>()).removeIf(v -> v.sequence() > last);
          journal.reference().ifPresent(references::add);
        });
    numbers.put(2026, (long) references.size());
  }

  /** Appends the entry that the service writes to the partnership's journal after a restore. */
  void recordRestore(long kept, long lost, String hash) {
    journals.put(
        "own", new JournalIdentity("own", "partnership", Optional.empty(), Optional.empty()));
    append(
        "own",
        "{\"kind\":\"database-restored\",\"restore\":\"r1\",\"backup\":\"2026-01-14T09:00:00Z\","
            + "\"kept\":"
            + kept
            + ",\"lost\":"
            + lost
            + ",\"hash\":\""
            + hash
            + "\"}");
  }

  PartnershipMerkleTree tree() {
    PartnershipMerkleTree tree = new PartnershipMerkleTree();
    leaves.forEach(l -> tree.put(l.leaf()));
    return tree;
  }

  VerificationReport check() {
    return check(ExternalHeadStore.none());
  }

  VerificationReport check(ExternalHeadStore headStore) {
    reading = false;
    return AuditTrailVerifier.of(this, headStore);
  }

  /** Returns what an external copy would contain now. */
  ExternalHeadStore copy() {
    return ExternalHeadStore.of(List.copyOf(heads), Optional.of(List.copyOf(keys)));
  }

  @Override
  public String partnership() {
    return NAME;
  }

  @Override
  public List<VerificationKey> keys() {
    return keys;
  }

  @Override
  public List<SignedTreeHead> heads(long after, int maximum) {
    return heads.stream().filter(h -> h.head().counter() > after).limit(maximum).toList();
  }

  @Override
  public List<StampedLeaf> leaves(long from, long to) {
    return leaves.stream().filter(l -> l.counter() >= from && l.counter() <= to).toList();
  }

  @Override
  public List<Text> texts() {
    return texts;
  }

  /** Returns one journal at a time, in two parts if it has more than one entry. */
  @Override
  public List<Part> next() {
    if (!reading) {
      toRead.clear();
      toRead.addAll(journals.keySet());
      reading = true;
    }
    if (toRead.isEmpty()) {
      return List.of();
    }
    String id = toRead.remove(0);
    List<AuditEntryRow> all = rows.getOrDefault(id, List.of());
    int half = all.size() / 2;
    return List.of(part(id, all.subList(0, half)), part(id, all.subList(half, all.size())));
  }

  private Part part(String id, List<AuditEntryRow> rows) {
    List<StampedLeaf> signed = leaves.stream().filter(l -> l.leaf().id().equals(id)).toList();
    List<AuditValueRow> beside =
        values.getOrDefault(id, List.of()).stream()
            .filter(v -> rows.stream().anyMatch(r -> r.sequence() == v.sequence()))
            .toList();
    JournalIdentity journal = journals.get(id);
    return new Part(journal, signed, rows, beside);
  }

  @Override
  public List<AuditEntryRow> allEntries(String subject) {
    return rows.getOrDefault(subject, List.of());
  }

  @Override
  public Map<Integer, Long> lastNumbers() {
    return numbers;
  }

  @Override
  public Appointed appointed() {
    return new Appointed(listed, appointed);
  }

  @Override
  public Set<String> references() {
    return references;
  }

  @Override
  public LongPredicate skippedNumbers(int year) {
    return number -> false;
  }
}
