package org.candour.proof;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The directory that stores signed tree heads outside the database. Each partnership has a file of
 * heads, a file of their public keys and a recovery log. Files are append-only, and writes are
 * synced to disk before returning.
 */
public final class TreeHeadDirectory {
  /** The line that says that a recovery log covers everything in the partnership's journals. */
  public static final String LOG_COMPLETE = "complete";

  /** The suffix of a recovery log, in which releases up to 1.0.0 stored only erasures. */
  private static final String LOG = ".erased";

  /** A file lock belongs to the process, and closing any reader of the file releases it. */
  private static final Object APPEND_LOCK = new Object();

  private static final String END = "\n\n";
  private static final String RESTORED = "restored ";

  /** The number of bytes read from the end of a file; enough for two heads. */
  private static final int TAIL = 4096;

  private final Path folder;

  /** Uses this directory, which is created on the first write. */
  public TreeHeadDirectory(Path folder) {
    this.folder = folder;
  }

  /** Returns the path of a partnership's heads file. */
  public Path heads(String partnership) {
    return folder.resolve(partnership + ".heads");
  }

  /** Returns the lines of a partnership's recovery log, which a restore repeats. */
  public Set<String> readLog(String partnership) throws IOException {
    Path file = folder.resolve(partnership + LOG);
    return Files.exists(file) ? new LinkedHashSet<>(lines(file)) : Set.of();
  }

  /** Tolerates a character that a power failure cut in two. */
  private static List<String> lines(Path file) throws IOException {
    synchronized (APPEND_LOCK) {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
    }
  }

  /**
   * Copies one of the directory's files. A log's copy will lack later lines, so is not complete.
   */
  public static void backUp(Path file, OutputStream out) throws IOException {
    if (!file.toString().endsWith(LOG)) {
      Files.copy(file, out);
      return;
    }
    for (String line : lines(file)) {
      if (!line.equals(LOG_COMPLETE)) {
        out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  /** Returns whether any partnership has a recovery log here. */
  public boolean hasLogs() throws IOException {
    if (!Files.isDirectory(folder)) {
      return false;
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.anyMatch(file -> file.toString().endsWith(LOG));
    }
  }

  /** Appends to a partnership's recovery log. */
  public void appendToLog(String partnership, Collection<String> lines) throws IOException {
    append(folder.resolve(partnership + LOG), lines);
  }

  /**
   * Records a database restore. At its next start, this lets the service tell a real restore from a
   * rollback by an attacker with access only to the database.
   */
  public void restored(String id) throws IOException {
    append(restored(), List.of(RESTORED + id));
  }

  /** Records that the service has started after the restore, which clears the marker. */
  public void markStarted(String id) throws IOException {
    append(restored(), List.of("started " + id));
  }

  /** Returns the id of a restore after which the service has not yet started. */
  public Optional<String> pendingRestore() throws IOException {
    List<String> lines = Files.exists(restored()) ? Files.readAllLines(restored()) : List.of();
    return lines.stream()
        .reduce((first, second) -> second)
        .filter(line -> line.startsWith(RESTORED))
        .map(line -> line.substring(RESTORED.length()));
  }

  private Path restored() {
    return folder.resolve("restored.txt");
  }

  private void append(Path file, Collection<String> lines) throws IOException {
    synchronized (APPEND_LOCK) {
      appendWithFileLock(file, lines);
    }
  }

  private void appendWithFileLock(Path file, Collection<String> lines) throws IOException {
    Files.createDirectories(folder);
    try (FileChannel channel =
            FileChannel.open(
                file,
                Set.of(
                    StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
        FileLock lock = channel.lock()) {
      // first terminate a line left incomplete by a power failure
      StringBuilder text = new StringBuilder(tail(channel).matches("(?s).*[^\n]") ? "\n" : "");
      lines.forEach(line -> text.append(line).append('\n'));
      write(channel, channel.size(), text.toString());
      lock.release();
    }
  }

  /** Returns the path of a partnership's keys file. */
  public Path keys(String partnership) {
    return folder.resolve(partnership + ".keys");
  }

  /** Reads the partnership's external heads and keys; empty if it has no file. */
  public ExternalHeadStore readExternalHeads(String partnership) throws IOException {
    Path heads = heads(partnership);
    if (!Files.exists(heads)) {
      return ExternalHeadStore.none();
    }
    String text = Files.readString(heads, StandardCharsets.UTF_8);
    // a head left incomplete by a power failure is in the database and will be rewritten
    List<SignedTreeHead> whole =
        SignedTreeHead.parse(text.substring(0, endOfLastCompleteHead(text)));
    return ExternalHeadStore.of(whole, readKeys(partnership))
        .restored(pendingRestore().isPresent());
  }

  private static int endOfLastCompleteHead(String text) {
    int end = text.lastIndexOf(END);
    return end < 0 ? 0 : end + END.length();
  }

  private Optional<List<VerificationKey>> readKeys(String partnership) throws IOException {
    Path keys = keys(partnership);
    return Files.exists(keys)
        ? Optional.of(VerificationKey.parse(Files.readString(keys, StandardCharsets.UTF_8)))
        : Optional.empty();
  }

  /** Returns the newest complete head. */
  public Optional<SignedTreeHead> newest(String partnership) throws IOException {
    Path file = heads(partnership);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      return newest(channel);
    }
  }

  private static Optional<SignedTreeHead> newest(FileChannel channel) throws IOException {
    String tail = tail(channel);
    int end = endOfLastCompleteHead(tail);
    if (end == 0) {
      return Optional.empty();
    }
    int begins = tail.lastIndexOf(END, end - END.length() - 1);
    String block = tail.substring(begins < 0 ? 0 : begins + END.length(), end);
    return SignedTreeHead.parse(block).stream().findFirst();
  }

  private static String tail(FileChannel channel) throws IOException {
    long from = Math.max(0, channel.size() - TAIL);
    ByteBuffer bytes = ByteBuffer.allocate((int) (channel.size() - from));
    while (bytes.hasRemaining() && channel.read(bytes, from + bytes.position()) >= 0) {
      // keep reading until the buffer is full
    }
    return new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8);
  }

  /** Supplies the heads after a counter, in order and in batches. */
  @FunctionalInterface
  public interface HeadSource {
    /** Returns the next batch, which is empty at the end. */
    List<SignedTreeHead> heads(long counter);

    /**
     * Returns the counter to continue from if the newest external head is not in the database: the
     * last head that survived a restore.
     */
    default OptionalLong lastRestoredCounter() {
      return OptionalLong.empty();
    }
  }

  /**
   * Appends the missing heads and the current signing key. Other keys are copied from the database
   * only with the first head, because an attacker with write access could add one later.
   *
   * @throws IllegalStateException if the newest external head is not in the database, meaning that
   *     the directory was written from another database
   */
  public synchronized void synchronise(
      String partnership, VerificationKey own, List<VerificationKey> all, HeadSource after)
      throws IOException {
    Files.createDirectories(folder);
    try (FileChannel channel =
            FileChannel.open(
                heads(partnership),
                Set.of(
                    StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
        FileLock lock = channel.lock()) {
      addKeys(partnership, own, all);
      Optional<SignedTreeHead> newest = newest(channel);
      long counter = newest.map(n -> n.head().counter()).orElse(0L);
      long from = counter;
      if (!newest
          .map(n -> after.heads(counter - 1).stream().findFirst().equals(newest))
          .orElse(true)) {
        String message =
            "signed head "
                + counter
                + " of "
                + partnership
                + " exists outside the database, but not in it";
        from = after.lastRestoredCounter().orElseThrow(() -> new IllegalStateException(message));
      }
      write(channel, from, after);
      lock.release();
    }
  }

  private static void write(FileChannel channel, long newest, HeadSource after) throws IOException {
    long counter = newest;
    for (List<SignedTreeHead> next = after.heads(counter);
        !next.isEmpty();
        next = after.heads(counter)) {
      append(channel, next);
      counter = next.get(next.size() - 1).head().counter();
    }
  }

  private static void append(FileChannel channel, List<SignedTreeHead> heads) throws IOException {
    StringBuilder blocks = new StringBuilder();
    heads.forEach(h -> blocks.append(h.block()));
    String tail = tail(channel);
    int torn = tail.length() - endOfLastCompleteHead(tail);
    write(channel, channel.size() - torn, blocks.toString());
  }

  private void addKeys(String partnership, VerificationKey own, List<VerificationKey> all)
      throws IOException {
    Optional<List<VerificationKey>> known = readKeys(partnership);
    List<VerificationKey> missing = new ArrayList<>(known.isPresent() ? List.of(own) : all);
    missing.removeAll(known.orElse(List.of()));
    if (missing.isEmpty()) {
      return;
    }
    StringBuilder lines = new StringBuilder();
    missing.forEach(k -> lines.append(k.line()));
    try (FileChannel channel =
        FileChannel.open(
            keys(partnership), Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE))) {
      write(channel, channel.size(), lines.toString());
    }
  }

  private static void write(FileChannel channel, long at, String text) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    long to = at;
    while (bytes.hasRemaining()) {
      to += channel.write(bytes, to);
    }
    if (channel.size() > to) {
      channel.truncate(to); // the incomplete tail was longer than its replacement
    }
    channel.force(true);
  }
}
