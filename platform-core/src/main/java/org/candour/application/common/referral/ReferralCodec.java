package org.candour.application.common.referral;

import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.journal.JournalFormat;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.proof.ByteString;

/** Serialises a referral. Equal referrals give equal bytes, so that a repeat can be recognised. */
public final class ReferralCodec {
  private ReferralCodec() {}

  public static ByteString write(ReferralCommand.Refer referral) {
    try {
      return ByteString.of(
          JournalFormat.JSON
              .writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
              .writeValueAsBytes(referral));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static ReferralCommand.Refer read(ByteString stored) {
    try {
      return JournalFormat.JSON.readValue(stored.array(), ReferralCommand.Refer.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static ByteString fingerprint(ByteString answers, List<ReferralFile> files) {
    String hashes = files.stream().map(ReferralFile::hash).sorted().collect(Collectors.joining());
    return ByteString.utf8(answers.sha256().hex() + hashes).sha256();
  }
}
