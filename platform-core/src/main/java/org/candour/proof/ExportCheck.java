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
public final class ExportCheck {
  private final Export export;
  private final Outside outside;
  private final List<Fault> faults = new ArrayList<>();
  private final List<String> found = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final Map<String, Leaf> leaves = new TreeMap<>();
  private Json.Node about = Json.parse("{}");
  private ExportedRows rows = ExportedRows.none();

  private ExportCheck(Export export, Outside outside) {
    this.export = export;
    this.outside = outside;
  }

  public static Checked of(byte[] zip, Outside outside) {
    try {
      return new ExportCheck(Export.read(zip), outside).run();
    } catch (IllegalArgumentException e) {
      return new Checked(
          "The file",
          List.of(),
          List.of(new Fault(Fault.Kind.FILE, "The file", 0, String.valueOf(e.getMessage()))),
          List.of());
    }
  }

  private Checked run() {
    step(this::read);
    step(this::manifest);
    Optional<SignedHead> head = head();
    if (faults.isEmpty() && head.isPresent()) {
      step(() -> leaves(head.get().head()));
      step(this::texts);
      step(() -> new ExportedJournals(this, head.get()).check());
    }
    return new Checked(named(), found, faults, notes);
  }

  private void step(Runnable what) {
    try {
      what.run();
    } catch (IllegalArgumentException | DateTimeException e) {
      fault(Fault.Kind.FILE, "The file", 0, "it cannot be read: " + e.getMessage() + ".");
    }
  }

  private String named() {
    String reference = about.word("reference");
    return about.word("decision").isEmpty()
        ? "Case " + reference + " as exported"
        : "The decision in entry " + about.word("decision") + " of case " + reference;
  }

  void fault(Fault.Kind kind, String where, long place, String says) {
    faults.add(new Fault(kind, where, place, says));
  }

  void fault(Fault fault) {
    faults.add(fault);
  }

  void found(String says) {
    found.add(says);
  }

  void note(String says) {
    notes.add(says);
  }

  int faultCount() {
    return faults.size();
  }

  Json.Node about() {
    return about;
  }

  ExportedRows rows() {
    return rows;
  }

  Optional<Leaf> leaf(String key) {
    return Optional.ofNullable(leaves.get(key));
  }

  private void read() {
    about = Json.parse(export.needed(Export.ABOUT).utf8());
    if (!about.word("format").equals(Integer.toString(Export.FORMAT))) {
      throw new IllegalArgumentException(
          "its format is " + about.word("format") + ", and this checks format " + Export.FORMAT);
    }
    rows = ExportedRows.of(export);
  }

  private void manifest() {
    Octets manifest = export.needed(Export.MANIFEST);
    Map<String, String> listed = new TreeMap<>();
    manifest
        .utf8()
        .lines()
        .forEach(
            line -> {
              if (line.length() < 67) {
                throw new IllegalArgumentException(
                    "a line of " + Export.MANIFEST + " is too short");
              }
              listed.put(line.substring(66), line.substring(0, 64));
            });
    for (Map.Entry<String, Octets> file : new TreeMap<>(export.files()).entrySet()) {
      boolean its = file.getKey().equals(Export.MANIFEST) || file.getKey().equals(Export.SIGNATURE);
      String should = listed.remove(file.getKey());
      if (!its && !Sha256.of(file.getValue().raw()).hex().equals(should)) {
        fault(
            Fault.Kind.FILE,
            "The file " + file.getKey(),
            0,
            should == null ? "it was put in afterwards." : "it was changed after the export.");
      }
    }
    listed
        .keySet()
        .forEach(name -> fault(Fault.Kind.FILE, "The file " + name, 0, "it was taken out."));
    String[] signature = export.needed(Export.SIGNATURE).utf8().strip().split(" ", 2);
    boolean signed =
        signature.length == 2
            && Optional.ofNullable(rows.keys().get(signature[0]))
                .map(
                    key ->
                        key.holds(
                            Export.signed(manifest),
                            Octets.of(Base64.getDecoder().decode(signature[1]))))
                .orElse(false);
    if (!signed) {
      fault(
          Fault.Kind.SIGNATURE,
          "The list of files",
          0,
          "it is not signed by a key that stands in the file.");
    } else if (faults.isEmpty()) {
      trusted(signature[0], "The list of files");
      found("Every file is as it was exported, and the list of them is signed.");
    }
  }

  /** Reports a violation if the reader supplied trusted keys and this is not one of them. */
  private void trusted(String key, String what) {
    boolean stranger =
        outside
            .keys()
            .map(known -> known.stream().noneMatch(k -> k.id().equals(key)))
            .orElse(false);
    if (stranger) {
      fault(
          Fault.Kind.SIGNATURE,
          what,
          0,
          "it is signed by key " + key + ", which is none of those that you trust.");
    }
  }

  private Optional<SignedHead> head() {
    List<SignedHead> heads = new ArrayList<>();
    step(() -> heads.addAll(SignedHead.parse(export.needed(Export.HEAD).utf8())));
    if (heads.size() != 1) {
      fault(Fault.Kind.HEAD, "The signed head", 0, "there is none in the file, or more than one.");
      return Optional.empty();
    }
    SignedHead signed = heads.get(0);
    Head head = signed.head();
    boolean holds =
        Optional.ofNullable(rows.keys().get(head.key())).map(k -> k.signed(signed)).orElse(false);
    if (!holds) {
      fault(
          Fault.Kind.SIGNATURE,
          "The signed head",
          0,
          "its signature does not hold under a key that stands in the file.");
    }
    if (!head.partnership().equals(about.word("partnership"))) {
      fault(Fault.Kind.HEAD, "The signed head", 0, "it is one of another partnership.");
    }
    trusted(head.key(), "The signed head");
    if (outside.wasLost(signed)) {
      note("The database was restored from a backup since, in which this signed head was not yet.");
    } else {
      outside
          .differs(signed)
          .ifPresent(says -> fault(Fault.Kind.OUTSIDE, "The signed head", 0, "it " + says + "."));
    }
    said(signed);
    return Optional.of(signed);
  }

  private void said(SignedHead signed) {
    Head head = signed.head();
    found(
        "Signed head "
            + head.counter()
            + " of "
            + Words.moment(head.made())
            + " is signed by key "
            + head.key()
            + ".");
    if (outside.keys().isEmpty()) {
      note(
          "The key is the one in the file. Compare its id, "
              + head.key()
              + ", with what the service publishes at /api/record/keys, or name a file of keys that"
              + " you have from there: without that, anybody could have made file and key.");
    }
    if (outside.head(head.counter()).isPresent() || outside.wasLost(signed)) {
      found("It is the same as in your copy of the heads.");
    } else if (outside.last() > 0) {
      note("It is newer than your copy of the heads, so it was not compared with that.");
    }
  }

  private void leaves(Head head) {
    for (Json.Node line : ExportedRows.lines(export, Export.LEAVES)) {
      Leaf leaf = Leaf.parse(line.word("leaf"));
      long index = Long.parseLong(line.word("index"));
      if (!Merkle.leads(
          leaf.hashed(), index, head.leaves(), ExportedRows.path(line), head.root())) {
        fault(
            Fault.Kind.HEAD,
            "The leaf “" + leaf.key() + "”",
            0,
            "its path does not lead to the root that was signed.");
      }
      leaves.put(leaf.key(), leaf);
    }
    if (faults.isEmpty()) {
      found(
          Words.count(leaves.size(), "Merkle path")
              + (leaves.size() == 1 ? " leads" : " lead")
              + " to the root that was signed.");
    }
  }

  private void texts() {
    long texts = 0;
    for (Map.Entry<String, Octets> file : new TreeMap<>(export.files()).entrySet()) {
      texts += text(file, Export.FRAMEWORKS, "framework") ? 1 : 0;
      texts += text(file, Export.CALENDARS, "calendar") ? 1 : 0;
    }
    if (faults.isEmpty()) {
      found(
          Words.count(texts, "published text")
              + (texts == 1 ? " is" : " are")
              + " the one"
              + (texts == 1 ? "" : "s")
              + " that "
              + (texts == 1 ? "was" : "were")
              + " signed: "
              + leaves.keySet().stream()
                  .filter(k -> !k.startsWith("journal"))
                  .map(k -> k.replace(" ", " version "))
                  .collect(Collectors.joining(", "))
              + ".");
    }
  }

  private boolean text(Map.Entry<String, Octets> file, String folder, String kind) {
    if (!file.getKey().startsWith(folder)) {
      return false;
    }
    String key = kind + " " + file.getKey().substring(folder.length());
    boolean same =
        leaf(key).map(l -> l.hash().equals(Sha256.of(file.getValue().raw()))).orElse(false);
    if (!same) {
      fault(Fault.Kind.TEXT, "The file " + file.getKey(), 0, "it is not the text that was signed.");
    }
    return true;
  }

  /** Returns whether the export contains this published text. */
  boolean has(String folder, String version) {
    return export.file(folder + version).isPresent();
  }
}
