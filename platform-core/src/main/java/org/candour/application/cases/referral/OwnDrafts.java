package org.candour.application.cases.referral;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.crypto.AesGcmCipher;
import org.candour.application.common.journal.JournalFormat;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.referral.ReferralDraftRepository.Kind;
import org.candour.application.common.store.referral.ReferralDraftRow;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.domain.rule.Reason;
import org.candour.domain.storage.Stored;
import org.candour.proof.ByteString;

/** Reads and changes one owner's drafts within a transaction. A refusal rolls it back. */
record OwnDrafts(DraftOwner owner, DraftRoom room) {
  /** The most that a draft's fields may hold, as in a referral that is sent in one request. */
  private static final int MAX_BYTES = 768 * 1024;

  private static final Duration RECEIPT_RETENTION = Duration.ofHours(24);

  /** The part of a draft that is encrypted for a visitor. */
  @Stored
  record Content(
      String id,
      String type,
      Map<String, List<String>> fields,
      List<ReferralFile> files,
      Optional<ReferralReceipt> receipt) {}

  /** Whether there is such a draft or receipt. */
  boolean has(String id) {
    return find(id).isPresent();
  }

  /** Starts an empty draft, in place of any that has expired. */
  void start(String id, String type) {
    room.delete(rowId(id));
    write(id, 0, new Content(id, type, Map.of(), List.of(), Optional.empty()));
  }

  List<ReferralDraft> unsent() {
    return room.drafts().of(owner.partnership(), key(), room.now()).stream()
        .map(this::read)
        .filter(draft -> draft.receipt().isEmpty())
        .toList();
  }

  /** Returns a draft and, unless it has been sent, starts its period again. */
  ReferralDraft use(String id) {
    ReferralDraftRow row = lock(id);
    ReferralDraft draft = read(row);
    return draft.receipt().isPresent()
        ? draft
        : put(id, owner.retention(), row.room(), row.content());
  }

  ReferralDraft useUnsent(String id) {
    ReferralDraft draft = use(id);
    if (draft.receipt().isPresent()) {
      throw RollbackException.refused(
          Reason.integrity(PublicReferralService.SENDING, "This referral has already been sent.")
              .withRemedy("Contact the business unit to add or correct anything."));
    }
    return draft;
  }

  ReferralDraft change(String id, UnaryOperator<Map<String, List<String>>> change) {
    ReferralDraft draft = useUnsent(id);
    return revise(
        draft, requireShort(change.apply(new LinkedHashMap<>(draft.fields()))), draft.allFiles());
  }

  /** Holds a file, in place of an earlier upload of the same one. */
  ReferralDraft hold(String id, ReferralFile file) {
    ReferralDraft draft =
        remove(id, held -> held.hash().equals(file.hash()) && held.name().equals(file.name()));
    if (draft.allFiles().size() >= ReferralFileStore.MAX_FILES) {
      throw RollbackException.refused(
          Reason.input("file", "You can send up to " + ReferralFileStore.MAX_FILES + " files.")
              .withRemedy("Remove one to add “" + file.name() + "”."));
    }
    if (!room.make(Kind.FILES, person(), file.stored().length())) {
      throw RollbackException.refused(
          Reason.input("file", "There is no room for “" + file.name() + "” at the moment.")
              .withRemedy("Send the referral without it, and say that you have files to follow."));
    }
    room.drafts().hold(owner.partnership(), rowId(id), file.stored().id(), file.stored().length());
    return revise(
        draft, draft.fields(), Stream.concat(draft.allFiles().stream(), Stream.of(file)).toList());
  }

  ReferralDraft remove(String id, Predicate<ReferralFile> unwanted) {
    ReferralDraft draft = useUnsent(id);
    draft.files().stream().filter(unwanted).forEach(file -> room.eraseFile(file.stored().id()));
    return revise(
        draft, draft.fields(), draft.allFiles().stream().filter(unwanted.negate()).toList());
  }

  boolean discard(String id) {
    return room.delete(lock(id).id());
  }

  /** Hands over a draft's files and replaces it with the receipt, unless that was done before. */
  ReferralReceipt send(String id, Function<List<ReferralFile>, ReferralReceipt> receiver) {
    ReferralDraftRow row = lock(id);
    ReferralDraft draft = read(row);
    if (draft.receipt().isPresent()) {
      return draft.receipt().get().repeated();
    }
    if (!draft.lostFiles().isEmpty()) {
      throw RollbackException.refused(
          draft.lostFiles().stream()
              .map(
                  file ->
                      Reason.input("file", "We no longer have “" + file.name() + "”.")
                          .withRemedy("Upload it again, or remove it."))
              .toList());
    }
    ReferralReceipt receipt = receiver.apply(draft.files());
    if (receipt.repeat()) {
      room.eraseFiles(row.id());
    } else {
      room.drafts().release(owner.partnership(), row.id());
    }
    put(
        id,
        RECEIPT_RETENTION,
        DraftRoom.RESERVED,
        seal(id, new Content(draft.id(), draft.type(), Map.of(), List.of(), Optional.of(receipt))));
    return receipt;
  }

  private ReferralDraftRow lock(String id) {
    return find(id).orElseThrow(() -> RollbackException.notFound("draft"));
  }

  private Optional<ReferralDraftRow> find(String id) {
    return room.drafts()
        .lock(owner.partnership(), rowId(id))
        .filter(row -> row.owner().equals(key()) && row.until().isAfter(room.now()));
  }

  /** Two people who follow the same link each get a draft of their own. */
  private String rowId(String id) {
    return Ids.of(Instant.EPOCH, ByteString.utf8(key().hex() + id).array());
  }

  private ReferralDraft revise(
      ReferralDraft draft, Map<String, List<String>> fields, List<ReferralFile> files) {
    return write(
        draft.id(),
        lock(draft.id()).room(),
        new Content(draft.id(), draft.type(), fields, files, Optional.empty()));
  }

  private ReferralDraft write(String id, int roomBefore, Content content) {
    ByteString stored = seal(id, content);
    int needed = (stored.array().length / DraftRoom.RESERVED + 1) * DraftRoom.RESERVED;
    if (needed > roomBefore && !room.make(Kind.ANSWERS, person(), needed - roomBefore)) {
      throw RollbackException.refused(
          Reason.integrity(
                  PublicReferralService.SENDING, "Your answers cannot be saved at the moment.")
              .withRemedy("Keep this page open and try again later, or contact the partnership."));
    }
    return put(id, owner.retention(), needed, stored);
  }

  private ReferralDraft put(String id, Duration retention, int bytes, ByteString stored) {
    var row =
        new ReferralDraftRow(rowId(id), key(), person(), room.now().plus(retention), bytes, stored);
    room.drafts().put(owner.partnership(), row, room.now());
    return read(row);
  }

  private ReferralDraft read(ReferralDraftRow row) {
    Content content = unseal(row);
    List<String> held =
        content.files().isEmpty() ? List.of() : room.drafts().files(owner.partnership(), row.id());
    Predicate<ReferralFile> isHeld = file -> held.contains(file.stored().id());
    return new ReferralDraft(
        content.id(),
        content.type(),
        row.until(),
        content.fields(),
        content.files().stream().filter(isHeld).toList(),
        content.files().stream().filter(isHeld.negate()).toList(),
        content.receipt());
  }

  private static Map<String, List<String>> requireShort(Map<String, List<String>> fields) {
    if (json(fields).length > MAX_BYTES) {
      throw RollbackException.refused(
          Reason.input(PublicReferralService.SENDING, "Your answers are too long to save.")
              .withRemedy("Shorten them, and put the detail in a file."));
    }
    return fields;
  }

  private ByteString seal(String id, Content content) {
    ByteString plain = ByteString.of(json(content));
    return cipher(rowId(id)).map(cipher -> cipher.encrypt(plain)).orElse(plain);
  }

  private Content unseal(ReferralDraftRow row) {
    ByteString plain =
        cipher(row.id())
            .map(cipher -> cipher.decrypt(row.content()).orElseThrow())
            .orElse(row.content());
    try {
      return JournalFormat.JSON.readValue(plain.array(), Content.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] json(Object value) {
    try {
      return JournalFormat.JSON.writeValueAsBytes(value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<AesGcmCipher> cipher(String id) {
    return owner instanceof DraftOwner.Visitor visitor
        ? Optional.of(
            AesGcmCipher.of(
                visitor.browser(), "referral draft", owner.partnership().value() + "/" + id))
        : Optional.empty();
  }

  /** A secret has no space in it, so no cookie gives a person's key. */
  private ByteString key() {
    return owner instanceof DraftOwner.Visitor visitor
        ? visitor.browser().hash()
        : ByteString.utf8("person " + person()).sha256();
  }

  private String person() {
    return owner instanceof DraftOwner.Member member ? member.user().person().value() : "";
  }
}
