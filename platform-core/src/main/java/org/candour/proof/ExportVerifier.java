package org.candour.proof;

import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Verifies that an exported case, or the proof of one decision, is intact and signed. It works
 * offline: it needs only the file and, to establish whose signature it is, keys or heads obtained
 * from the service separately.
 */
public final class ExportVerifier {
  private final ExportArchive export;
  private final ExternalHeadStore headStore;
  private final List<IntegrityViolation> violations = new ArrayList<>();
  private final List<String> found = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final Map<String, MerkleLeaf> leaves = new TreeMap<>();
  private MinimalJsonParser.Node about = MinimalJsonParser.parse("{}");
  private ExportedRows rows = ExportedRows.none();

  private ExportVerifier(ExportArchive export, ExternalHeadStore headStore) {
    this.export = export;
    this.headStore = headStore;
  }

  public static VerificationReport of(byte[] zip, ExternalHeadStore externalHeadStore) {
    try {
      return new ExportVerifier(ExportArchive.read(zip), externalHeadStore).run();
    } catch (IllegalArgumentException e) {
      return new VerificationReport(
          "The file",
          List.of(),
          List.of(
              new IntegrityViolation(
                  IntegrityViolation.Kind.FILE, "The file", 0, String.valueOf(e.getMessage()))),
          List.of());
    }
  }

  private VerificationReport run() {
    runStep(this::read);
    runStep(this::checkManifest);
    Optional<SignedTreeHead> head = checkHead();
    if (violations.isEmpty() && head.isPresent()) {
      runStep(() -> leaves(head.get().head()));
      runStep(this::checkTexts);
      runStep(() -> new ExportedJournalsVerifier(this, head.get()).check());
    }
    return new VerificationReport(title(), found, violations, notes);
  }

  private void runStep(Runnable check) {
    try {
      check.run();
    } catch (IllegalArgumentException | DateTimeException e) {
      addViolation(
          IntegrityViolation.Kind.FILE, "The file", "it cannot be read: " + e.getMessage() + ".");
    }
  }

  private String title() {
    String reference = about.text("reference");
    return about.text("decision").isEmpty()
        ? "Case " + reference + " as exported"
        : "The decision in entry " + about.text("decision") + " of case " + reference;
  }

  void addViolation(IntegrityViolation.Kind kind, String where, String message) {
    violations.add(new IntegrityViolation(kind, where, 0, message));
  }

  void addViolation(IntegrityViolation violation) {
    violations.add(violation);
  }

  void found(String message) {
    found.add(message);
  }

  void addNote(String message) {
    notes.add(message);
  }

  int violationCount() {
    return violations.size();
  }

  MinimalJsonParser.Node about() {
    return about;
  }

  ExportedRows rows() {
    return rows;
  }

  Optional<MerkleLeaf> leaf(String key) {
    return Optional.ofNullable(leaves.get(key));
  }

  private void read() {
    about = MinimalJsonParser.parse(export.requiredFile(ExportArchive.ABOUT).utf8());
    if (!about.text("format").equals(Integer.toString(ExportArchive.FORMAT))) {
      throw new IllegalArgumentException(
          "its format is "
              + about.text("format")
              + ", and this verifier supports format "
              + ExportArchive.FORMAT);
    }
    rows = ExportedRows.of(export);
  }

  private void checkManifest() {
    ByteString manifest = export.requiredFile(ExportArchive.MANIFEST);
    Map<String, String> listed = new TreeMap<>();
    manifest
        .utf8()
        .lines()
        .forEach(
            line -> {
              if (line.length() < 67) {
                throw new IllegalArgumentException(
                    "a line of " + ExportArchive.MANIFEST + " is too short");
              }
              listed.put(line.substring(66), line.substring(0, 64));
            });
    for (Map.Entry<String, ByteString> file : new TreeMap<>(export.files()).entrySet()) {
      boolean isManifestFile =
          file.getKey().equals(ExportArchive.MANIFEST)
              || file.getKey().equals(ExportArchive.SIGNATURE);
      String expectedHash = listed.remove(file.getKey());
      if (!isManifestFile && !Sha256.of(file.getValue().raw()).hex().equals(expectedHash)) {
        addViolation(
            IntegrityViolation.Kind.FILE,
            "The file " + file.getKey(),
            expectedHash == null
                ? "it was added after the export."
                : "it was changed after the export.");
      }
    }
    listed
        .keySet()
        .forEach(
            name ->
                addViolation(IntegrityViolation.Kind.FILE, "The file " + name, "it was removed."));
    String[] signature = export.requiredFile(ExportArchive.SIGNATURE).utf8().strip().split(" ", 2);
    boolean signed =
        signature.length == 2
            && Optional.ofNullable(rows.keys().get(signature[0]))
                .map(
                    key ->
                        key.verify(
                            ExportArchive.signedBytes(manifest),
                            ByteString.of(Base64.getDecoder().decode(signature[1]))))
                .orElse(false);
    if (!signed) {
      addViolation(
          IntegrityViolation.Kind.SIGNATURE,
          "The list of files",
          "it is not signed by a key included in the file.");
    } else if (violations.isEmpty()) {
      checkKeyTrusted(signature[0], "The list of files");
      found("Every file is as it was exported, and the list of them is signed.");
    }
  }

  /** Reports a violation if the reader supplied trusted keys and this is not one of them. */
  private void checkKeyTrusted(String key, String subject) {
    boolean untrusted =
        headStore
            .keys()
            .map(known -> known.stream().noneMatch(k -> k.id().equals(key)))
            .orElse(false);
    if (untrusted) {
      addViolation(
          IntegrityViolation.Kind.SIGNATURE,
          subject,
          "it is signed by key " + key + ", which is not one of your trusted keys.");
    }
  }

  private Optional<SignedTreeHead> checkHead() {
    List<SignedTreeHead> heads = new ArrayList<>();
    runStep(
        () -> heads.addAll(SignedTreeHead.parse(export.requiredFile(ExportArchive.HEAD).utf8())));
    if (heads.size() != 1) {
      addViolation(
          IntegrityViolation.Kind.HEAD,
          "The signed head",
          "there is none in the file, or more than one.");
      return Optional.empty();
    }
    SignedTreeHead signed = heads.get(0);
    TreeHead head = signed.head();
    boolean holds =
        Optional.ofNullable(rows.keys().get(head.key()))
            .map(k -> k.hasSigned(signed))
            .orElse(false);
    if (!holds) {
      addViolation(
          IntegrityViolation.Kind.SIGNATURE,
          "The signed head",
          "its signature is not valid for any key included in the file.");
    }
    if (!head.partnership().equals(about.text("partnership"))) {
      addViolation(
          IntegrityViolation.Kind.HEAD, "The signed head", "it belongs to another partnership.");
    }
    checkKeyTrusted(head.key(), "The signed head");
    if (headStore.wasLost(signed)) {
      addNote(
          "The database has since been restored from a backup that predates this"
              + " signed head.");
    } else {
      headStore
          .describeMismatch(signed)
          .ifPresent(
              message ->
                  addViolation(
                      IntegrityViolation.Kind.OUTSIDE, "The signed head", "it " + message + "."));
    }
    reportHead(signed);
    return Optional.of(signed);
  }

  private void reportHead(SignedTreeHead signed) {
    TreeHead head = signed.head();
    found(
        "Signed head "
            + head.counter()
            + " of "
            + VerificationText.timestamp(head.made())
            + " is signed by key "
            + head.key()
            + ".");
    if (headStore.keys().isEmpty()) {
      addNote(
          "The key is the one in the file. Compare its id, "
              + head.key()
              + ", with the keys published at /api/record/keys, or pass a copy of those"
              + " with --keys. Otherwise anyone could have created both file and key.");
    }
    if (headStore.head(head.counter()).isPresent() || headStore.wasLost(signed)) {
      found("It is the same as in your copy of the heads.");
    } else if (headStore.lastCounter() > 0) {
      addNote("It is newer than your copy of the heads, so it was not compared with that.");
    }
  }

  private void leaves(TreeHead head) {
    for (MinimalJsonParser.Node line : ExportedRows.lines(export, ExportArchive.LEAVES)) {
      MerkleLeaf leaf = MerkleLeaf.parse(line.text("leaf"));
      long index = Long.parseLong(line.text("index"));
      if (!Merkle.verifyInclusion(
          leaf.leafHash(), index, head.leaves(), ExportedRows.path(line), head.root())) {
        addViolation(
            IntegrityViolation.Kind.HEAD,
            "The leaf “" + leaf.key() + "”",
            "its path does not lead to the root that was signed.");
      }
      leaves.put(leaf.key(), leaf);
    }
    if (violations.isEmpty()) {
      found(
          VerificationText.count(leaves.size(), "Merkle path")
              + VerificationText.choose(leaves.size(), " leads", " lead")
              + " to the root that was signed.");
    }
  }

  private void checkTexts() {
    long texts = 0;
    for (Map.Entry<String, ByteString> file : new TreeMap<>(export.files()).entrySet()) {
      texts += checkText(file, ExportArchive.FRAMEWORKS, "framework") ? 1 : 0;
      texts += checkText(file, ExportArchive.CALENDARS, "calendar") ? 1 : 0;
    }
    if (violations.isEmpty()) {
      found(
          VerificationText.count(texts, "published text")
              + VerificationText.choose(texts, " is the one that was", " are the ones that were")
              + " signed: "
              + leaves.keySet().stream()
                  .filter(k -> !k.startsWith("journal"))
                  .map(k -> k.replace(" ", " version "))
                  .collect(Collectors.joining(", "))
              + ".");
    }
  }

  private boolean checkText(Map.Entry<String, ByteString> file, String folder, String kind) {
    if (!file.getKey().startsWith(folder)) {
      return false;
    }
    String key = kind + " " + file.getKey().substring(folder.length());
    boolean same =
        leaf(key).map(l -> l.hash().equals(Sha256.of(file.getValue().raw()))).orElse(false);
    if (!same) {
      addViolation(
          IntegrityViolation.Kind.TEXT,
          "The file " + file.getKey(),
          "it is not the text that was signed.");
    }
    return true;
  }

  /** Returns whether the export contains this published text. */
  boolean hasText(String folder, String version) {
    return export.file(folder + version).isPresent();
  }
}
