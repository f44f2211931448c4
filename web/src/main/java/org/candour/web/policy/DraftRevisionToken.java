package org.candour.web.policy;

import jakarta.ws.rs.NotFoundException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.application.common.store.policy.DraftRow;

/**
 * Encodes the draft revision that a form or file was based on. The token includes part of the draft
 * id, so that an edit is never saved to another draft with the same revision number.
 */
public final class DraftRevisionToken {
  private static final int ID_SUFFIX_LENGTH = 6;
  private static final Pattern PLAIN = Pattern.compile("[0-9]{1,6}");

  private DraftRevisionToken() {}

  /** Returns the token used in forms and file names. */
  public static String of(DraftRow draft, int revision) {
    return idSuffix(draft) + "-" + revision;
  }

  /**
   * Parses the revision number that a form sent.
   *
   * @throws NotFoundException if the token is malformed or belongs to another draft; the user is
   *     then shown their input
   */
  public static int parse(String sent, DraftRow draft) {
    return PLAIN.matcher(sent).matches()
        ? Integer.parseInt(sent)
        : find(sent, draft).orElseThrow(NotFoundException::new);
  }

  /**
   * Finds the revision number in a longer text, such as a file name. Returns empty if it has no
   * token for this draft.
   */
  public static Optional<Integer> find(String text, DraftRow draft) {
    Matcher matcher = Pattern.compile(idSuffix(draft) + "-([0-9]{1,6})(?![0-9])").matcher(text);
    return matcher.find() ? Optional.of(Integer.valueOf(matcher.group(1))) : Optional.empty();
  }

  private static String idSuffix(DraftRow draft) {
    return draft.id().substring(Math.max(0, draft.id().length() - ID_SUFFIX_LENGTH));
  }
}
