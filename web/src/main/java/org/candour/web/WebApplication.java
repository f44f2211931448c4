package org.candour.web;

import jakarta.mvc.form.FormMethodOverwriter;
import jakarta.mvc.security.Csrf;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;
import org.candour.edge.AskedFor;
import org.candour.edge.PublicAddress;
import org.candour.web.access.AccessController;
import org.candour.web.access.AskController;
import org.candour.web.access.ConflictController;
import org.candour.web.access.DeclareController;
import org.candour.web.actions.ActionController;
import org.candour.web.actions.ActionsController;
import org.candour.web.actions.ActionsDownload;
import org.candour.web.actions.PlanController;
import org.candour.web.calendar.CalendarController;
import org.candour.web.calendar.CloseController;
import org.candour.web.calendar.ClosureController;
import org.candour.web.callbacks.CallbacksController;
import org.candour.web.cases.CaseController;
import org.candour.web.cases.CaseListController;
import org.candour.web.cases.ExportDownload;
import org.candour.web.cases.PaperController;
import org.candour.web.cases.ReadingsController;
import org.candour.web.cases.TimelineController;
import org.candour.web.cases.corrections.CorrectionController;
import org.candour.web.cases.ending.SetAsideController;
import org.candour.web.cases.referral.AnotherReviewController;
import org.candour.web.cases.referral.ReferralController;
import org.candour.web.cases.steps.CaseDutyController;
import org.candour.web.cases.steps.FactsController;
import org.candour.web.cases.steps.RecordedController;
import org.candour.web.cases.steps.StepController;
import org.candour.web.erasure.CaseDataController;
import org.candour.web.erasure.ErasureController;
import org.candour.web.erasure.MeetingDataController;
import org.candour.web.erasure.PartnershipDataController;
import org.candour.web.files.CaseFileTransfer;
import org.candour.web.files.CaseFilesController;
import org.candour.web.files.MeetingFileErasureController;
import org.candour.web.files.MeetingFileTransfer;
import org.candour.web.files.MeetingFilesController;
import org.candour.web.letters.LetterDownload;
import org.candour.web.letters.LettersController;
import org.candour.web.lists.ListDownloads;
import org.candour.web.look.LooksAgain;
import org.candour.web.look.OwnAddress;
import org.candour.web.mail.MailController;
import org.candour.web.meetings.AgendaController;
import org.candour.web.meetings.ArrivalController;
import org.candour.web.meetings.MeetingController;
import org.candour.web.meetings.MeetingListController;
import org.candour.web.meetings.bodies.BodyController;
import org.candour.web.meetings.bodies.DutyController;
import org.candour.web.meetings.bodies.EraseNoteController;
import org.candour.web.meetings.decision.DecisionController;
import org.candour.web.minutes.MinutesController;
import org.candour.web.minutes.MinutesErasureController;
import org.candour.web.minutes.MinutesFile;
import org.candour.web.moves.DraftTrialController;
import org.candour.web.moves.MovesController;
import org.candour.web.notes.OwnNotesController;
import org.candour.web.operator.JoinController;
import org.candour.web.operator.OperatorController;
import org.candour.web.packs.MeetingPackFile;
import org.candour.web.packs.MeetingPacksController;
import org.candour.web.packs.ReviewPackFile;
import org.candour.web.packs.ReviewPacksController;
import org.candour.web.people.AppointController;
import org.candour.web.people.EndController;
import org.candour.web.people.EraseController;
import org.candour.web.people.InviteController;
import org.candour.web.people.InvitedController;
import org.candour.web.people.NameController;
import org.candour.web.people.PeopleController;
import org.candour.web.people.ReachController;
import org.candour.web.people.WithdrawController;
import org.candour.web.policy.PolicyController;
import org.candour.web.policy.drafts.AsideController;
import org.candour.web.policy.drafts.CompareController;
import org.candour.web.policy.drafts.DraftController;
import org.candour.web.policy.drafts.PolicyUpdateController;
import org.candour.web.policy.drafts.ProposalController;
import org.candour.web.policy.drafts.SendController;
import org.candour.web.policy.drafts.TextController;
import org.candour.web.policy.drafts.TextDownload;
import org.candour.web.policy.drafts.VersionsController;
import org.candour.web.policy.parts.ChapterController;
import org.candour.web.policy.parts.ChecksController;
import org.candour.web.policy.parts.CopyController;
import org.candour.web.policy.parts.PartController;
import org.candour.web.policy.parts.RemovalController;
import org.candour.web.policy.parts.UndoController;
import org.candour.web.policy.tasks.TasksController;
import org.candour.web.refusals.RefusalsController;
import org.candour.web.retention.CaseRetentionController;
import org.candour.web.retention.MeetingRetentionController;
import org.candour.web.retention.PersonRetentionController;
import org.candour.web.retention.RetentionListController;
import org.candour.web.returns.AgenciesController;
import org.candour.web.returns.ChronologyController;
import org.candour.web.returns.ChronologyDownload;
import org.candour.web.returns.ChronologySheetController;
import org.candour.web.returns.ReturnController;
import org.candour.web.returns.SentChronologyController;
import org.candour.web.returns.SentChronologyDownload;
import org.candour.web.sandbox.SandboxController;
import org.candour.web.sandbox.SandboxParts;
import org.candour.web.scrutiny.ComparisonController;
import org.candour.web.scrutiny.FiguresDownload;
import org.candour.web.scrutiny.NotesController;
import org.candour.web.scrutiny.ReviewsController;
import org.candour.web.scrutiny.SamplesController;
import org.candour.web.shared.CsrfCookie;
import org.candour.web.shared.CsrfRefused;
import org.candour.web.shared.FailurePages;
import org.candour.web.shared.KeptTakenUp;
import org.candour.web.shared.SentForm;
import org.candour.web.shared.SignInFirst;
import org.candour.web.shared.TooOften;
import org.candour.web.signin.BrokerController;
import org.candour.web.signin.DemonstrationPeople;
import org.candour.web.signin.FrontDoorController;
import org.candour.web.signin.KeptController;
import org.candour.web.signin.SessionController;
import org.candour.web.signin.SessionResource;
import org.candour.web.signin.SessionsController;
import org.candour.web.signin.SignInController;
import org.candour.web.subjectaccess.BundleDownload;
import org.candour.web.subjectaccess.SubjectAccessController;
import org.candour.web.upload.FormWithFile;
import org.candour.web.work.WorkController;
import org.eclipse.krazo.Properties;
import org.eclipse.krazo.bootstrap.DefaultConfigProvider;
import org.eclipse.krazo.forms.FormMethodOverwriteFilter;

/**
 * The Jakarta REST application for the web pages. Its classes are listed explicitly, because the
 * REST API in the same WAR registers its own.
 */
@ApplicationPath("/")
public class WebApplication extends Application {
  @Override
  public Set<Class<?>> getClasses() {
    return Set.of(
        SignInController.class,
        BrokerController.class,
        SessionController.class,
        SessionResource.class,
        SessionsController.class,
        KeptController.class,
        DemonstrationPeople.class,
        FrontDoorController.class,
        WorkController.class,
        CaseListController.class,
        CaseController.class,
        TimelineController.class,
        AskController.class,
        AccessController.class,
        ConflictController.class,
        DeclareController.class,
        ExportDownload.class,
        CaseFilesController.class,
        MeetingFilesController.class,
        MeetingFileErasureController.class,
        CaseFileTransfer.class,
        ReviewPacksController.class,
        ReviewPackFile.class,
        MeetingPacksController.class,
        MeetingPackFile.class,
        MinutesController.class,
        MinutesErasureController.class,
        MinutesFile.class,
        MeetingFileTransfer.class,
        ReadingsController.class,
        PaperController.class,
        ReturnController.class,
        ChronologyController.class,
        ChronologySheetController.class,
        ChronologyDownload.class,
        SentChronologyController.class,
        SentChronologyDownload.class,
        StepController.class,
        CaseDutyController.class,
        FactsController.class,
        RecordedController.class,
        AgenciesController.class,
        PlanController.class,
        ActionController.class,
        ActionsController.class,
        ActionsDownload.class,
        ListDownloads.class,
        LettersController.class,
        LetterDownload.class,
        OwnNotesController.class,
        FiguresDownload.class,
        CorrectionController.class,
        ErasureController.class,
        SetAsideController.class,
        AnotherReviewController.class,
        ArrivalController.class,
        MeetingListController.class,
        MeetingController.class,
        BodyController.class,
        DutyController.class,
        EraseNoteController.class,
        AgendaController.class,
        DecisionController.class,
        ReferralController.class,
        PolicyController.class,
        DraftController.class,
        AsideController.class,
        TextController.class,
        TextDownload.class,
        SendController.class,
        ProposalController.class,
        VersionsController.class,
        CompareController.class,
        PolicyUpdateController.class,
        ChapterController.class,
        PartController.class,
        RemovalController.class,
        CopyController.class,
        UndoController.class,
        ChecksController.class,
        MovesController.class,
        DraftTrialController.class,
        ComparisonController.class,
        ReviewsController.class,
        SamplesController.class,
        NotesController.class,
        RefusalsController.class,
        MailController.class,
        CallbacksController.class,
        RetentionListController.class,
        SubjectAccessController.class,
        BundleDownload.class,
        CaseDataController.class,
        MeetingDataController.class,
        PartnershipDataController.class,
        CaseRetentionController.class,
        MeetingRetentionController.class,
        PersonRetentionController.class,
        CalendarController.class,
        CloseController.class,
        ClosureController.class,
        OperatorController.class,
        JoinController.class,
        TasksController.class,
        SandboxController.class,
        SandboxParts.class,
        SentForm.class,
        FormWithFile.class,
        TooOften.class,
        AskedFor.class,
        PeopleController.class,
        NameController.class,
        AppointController.class,
        InviteController.class,
        InvitedController.class,
        ReachController.class,
        EndController.class,
        EraseController.class,
        WithdrawController.class,
        SignInFirst.class,
        KeptTakenUp.class,
        OwnAddress.class,
        LooksAgain.class,
        CsrfRefused.class,
        FailurePages.class);
  }

  /**
   * Enables CSRF checks for every form, whatever its controller declares, and disables HTTP method
   * override and WADL. Redirects use relative URLs, because an absolute one would echo the
   * request's untrusted {@code Host} header.
   */
  @Override
  public Map<String, Object> getProperties() {
    // Even when disabled, this filter would be created for each request, scanning every JAR.
    DefaultConfigProvider.PROVIDERS.remove(FormMethodOverwriteFilter.class);
    return Map.of(
        Csrf.CSRF_PROTECTION,
        Csrf.CsrfOptions.IMPLICIT,
        Properties.CSRF_TOKEN_STRATEGY,
        new CsrfCookie(PublicAddress.ofThisService()),
        FormMethodOverwriter.FORM_METHOD_OVERWRITE,
        FormMethodOverwriter.Options.DISABLED,
        "jersey.config.server.headers.location.relative.resolution.disabled",
        true,
        "jersey.config.server.wadl.disableWadl",
        true);
  }
}
