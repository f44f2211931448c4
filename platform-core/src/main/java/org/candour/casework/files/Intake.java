package org.candour.casework.files;

import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.candour.casework.store.Ids;
import org.candour.casework.store.Store;
import org.candour.casework.store.files.FileRow.Scan;
import org.candour.casework.store.files.PieceStore;
import org.candour.printing.LockedPdf;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/**
 * Receives an upload as a stream, holding two chunks in memory regardless of its size. Nothing is
 * stored if the file is rejected or the upload is interrupted.
 */
record Intake(PartnershipId p, Store store, Vault vault) {
  /** The chunk size in bytes, well below database statement size limits. */
  static final int PIECE = 256 * 1024;

  /** How many trailing bytes are searched for the end marker. */
  private static final int END = 66_000;

  /**
   * A received file that is not yet attached.
   *
   * @param name the sanitised file name
   * @param hash the SHA-256 of the plaintext, in hex
   * @param sealed the SHA-256 of the encrypted chunks, in hex
   */
  record Taken(String id, String name, String type, long length, String hash, String sealed) {}

  Taken take(String sent, InputStream content, Instant now) throws IOException, Unfit {
    String name = FileName.of(sent);
    byte[] piece = new byte[PIECE];
    int length = content.readNBytes(piece, 0, PIECE);
    if (length == 0) {
      throw Unfit.empty(name);
    }
    Optional<FileKind> kind = FileKind.of(piece, length, name);
    if (kind.isEmpty()) {
      throw Unfit.kind(name);
    }
    String id = Ids.next(now);
    store.untilDone(
        tx -> {
          tx.files().begin(p, id, vault.outside().isPresent(), now);
          return true;
        });
    boolean kept = false;
    AtomicInteger put = new AtomicInteger();
    try {
      Taken taken = keep(id, name, kind.get(), piece, length, content, put);
      kept = true;
      return taken;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("a file could not be sealed", e);
    } finally {
      if (!kept) {
        new FileRemoval(p, store, vault).remove(id, vault.outside().isPresent(), put.get());
      }
    }
  }

  private Taken keep(
      String id,
      String name,
      FileKind kind,
      byte[] first,
      int firstLength,
      InputStream content,
      AtomicInteger put)
      throws IOException, GeneralSecurityException, Unfit {
    PieceStore pieces = vault.outside().orElseGet(() -> new PiecesInDatabase(store));
    FileSeal seal = FileSeal.begun(id);
    MessageDigest plain = MessageDigest.getInstance("SHA-256");
    MessageDigest sealed = MessageDigest.getInstance("SHA-256");
    try (Looks looks = Looks.by(vault.scanner())) {
      byte[] piece = first;
      byte[] other = new byte[PIECE];
      int length = firstLength;
      long total = 0;
      boolean mayBeLocked = false;
      boolean opens = false;
      while (true) {
        int number = put.getAndIncrement();
        total += length;
        if (total > vault.largest()) {
          throw Unfit.tooLarge(name, vault.largest());
        }
        int next = length < PIECE ? 0 : content.readNBytes(other, 0, PIECE);
        plain.update(piece, 0, length);
        looks.show(piece, length);
        mayBeLocked |= kind.mayBeLocked(piece, length);
        opens |= kind.opens(piece, length);
        if (next == 0 && !kind.ends(end(number == 0 ? new byte[0] : other, piece, length))) {
          throw Unfit.broken(name);
        }
        byte[] closed = seal.seal(number, next == 0, piece, length);
        sealed.update(closed);
        pieces.put(p, id, number, Octets.of(closed));
        if (next == 0) {
          break;
        }
        byte[] done = piece;
        piece = other;
        other = done;
        length = next;
      }
      if (mayBeLocked
          && (kind == FileKind.PDF ? LockedPdf.is(bytes(id, total, seal, pieces)) : !opens)) {
        throw Unfit.locked(name);
      }
      Scan scan = looks.end(name);
      Octets key = seal.sealedKey(vault.keys().of(p));
      store.untilDone(tx -> tx.files().whole(p, id, key, put.get(), scan));
      return new Taken(id, kind.named(name), kind.type(), total, hex(plain), hex(sealed));
    }
  }

  private FileBytes bytes(String id, long length, FileSeal seal, PieceStore pieces) {
    long last = (length - 1) / PIECE;
    return new FileBytes(
        length,
        number -> {
          try {
            return seal.open(number, number == last, pieces.get(p, id, number).array());
          } catch (GeneralSecurityException e) {
            throw new IOException("piece " + number + " of a file is not as it was kept", e);
          }
        });
  }

  /** Returns the last bytes of a file, which may span the last two chunks. */
  private static byte[] end(byte[] before, byte[] last, int length) {
    int here = Math.min(length, END);
    int there = Math.min(before.length, END - here);
    byte[] end = new byte[there + here];
    System.arraycopy(before, before.length - there, end, 0, there);
    System.arraycopy(last, length - here, end, there, here);
    return end;
  }

  private static String hex(MessageDigest digest) {
    return HexFormat.of().formatHex(digest.digest());
  }

  /** The virus scan of the file, if a scanner is configured. */
  private record Looks(Optional<Scanner.Look> look) implements AutoCloseable {
    static Looks by(Optional<Scanner> scanner) {
      return new Looks(scanner.map(Scanner::begin));
    }

    void show(byte[] piece, int length) {
      look.ifPresent(its -> its.show(piece, length));
    }

    Scan end(String name) throws Unfit {
      if (look.isEmpty()) {
        return Scan.NONE;
      }
      Scanner.Answer answer = look.get().end();
      if (answer.found().isPresent()) {
        throw Unfit.harmful(name, answer.found().get());
      }
      return answer.answered() ? Scan.CLEAN : Scan.WAITS;
    }

    @Override
    public void close() {
      look.ifPresent(Scanner.Look::close);
    }
  }
}
