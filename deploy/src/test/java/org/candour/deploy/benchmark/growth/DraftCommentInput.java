package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.read;
import static org.candour.deploy.benchmark.growth.Row.write;

import java.util.List;

/**
 * A reviewer's draft report on which a group has made many comments.
 *
 * @param comments the word that begins each
 */
record DraftCommentInput(Case aCase, User member, List<String> comments) {
  private static final String DRAFT = Case.REVIEW + "/documents/review-report";

  static Scenario<DraftCommentInput> scenario() {
    return Scenario.of(
        20,
        "comments",
        DraftCommentInput::generate,
        List.of(
            read("draft's comments, page", in -> in.aCase.page(DRAFT).holdsWords(in.comments)),
            read(
                "draft's comments, API",
                in -> in.aCase.get(Case.REVIEW + "/documents").holdsWords(in.comments)),
            write(
                "comment on a draft, API",
                in -> in.comment(in.aCase.partnership().words().unique()))));
  }

  private static DraftCommentInput generate(Partnership partnership, int size) {
    User member = partnership.addMember("review-group", "police", "tvp");
    Case aCase = DeathReview.underWay(partnership);
    DeathReview.uploadDraft(aCase);
    aCase.post(
        DRAFT + "/entries",
        "{'do': 'circulate-draft', 'version': 1, 'bodies': ['review-group'], 'closes': '%s'}"
            .formatted(partnership.day(14)));
    DraftCommentInput input =
        new DraftCommentInput(aCase, member, partnership.words().unique(size));
    input.comments.forEach(input::comment);
    return input;
  }

  private void comment(String word) {
    member
        .post(
            aCase.path(DRAFT + "/entries"),
            "{'do': 'comment-on-draft', 'version': 1, 'agency': 'tvp', 'text': '%s'}"
                .formatted(aCase.partnership().words().about(word)))
        .holds(word);
  }
}
