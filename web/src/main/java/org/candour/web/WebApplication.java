package org.candour.web;

import jakarta.mvc.form.FormMethodOverwriter;
import jakarta.mvc.security.Csrf;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;
import org.candour.http.EndpointNameFilter;
import org.candour.http.PublicUrl;
import org.candour.web.access.AccessController;
import org.candour.web.access.AccessRequestController;
import org.candour.web.access.ConflictController;
import org.candour.web.access.DeclarationController;
import org.candour.web.actions.ActionController;
import org.candour.web.actions.ActionPlanController;
import org.candour.web.actions.ActionsController;
import org.candour.web.actions.ActionsDownload;
import org.candour.web.admin.JoinController;
import org.candour.web.admin.OperatorController;
import org.candour.web.audittrail.RefusalsController;
import org.candour.web.auth.ActiveSessionsController;
import org.candour.web.auth.DemoUsersResource;
import org.candour.web.auth.HomePageController;
import org.candour.web.auth.OidcLoginController;
import org.candour.web.auth.SavedFormsController;
import org.candour.web.auth.SessionTimeoutResource;
import org.candour.web.auth.SignInController;
import org.candour.web.auth.SignOutController;
import org.candour.web.calendar.CalendarController;
import org.candour.web.calendar.CloseDaysController;
import org.candour.web.calendar.ClosureController;
import org.candour.web.casemigration.CaseMigrationController;
import org.candour.web.casemigration.DraftDryRunController;
import org.candour.web.cases.CaseAccessLogController;
import org.candour.web.cases.CaseController;
import org.candour.web.cases.CaseListController;
import org.candour.web.cases.ExportDownload;
import org.candour.web.cases.PaperController;
import org.candour.web.cases.TimelineController;
import org.candour.web.cases.corrections.CorrectionController;
import org.candour.web.cases.ending.SetAsideController;
import org.candour.web.cases.referral.AnotherReviewController;
import org.candour.web.cases.referral.ReferralController;
import org.candour.web.cases.steps.CaseDutyController;
import org.candour.web.cases.steps.FactsController;
import org.candour.web.cases.steps.RecordConfirmationController;
import org.candour.web.cases.steps.StepController;
import org.candour.web.common.CsrfCookie;
import org.candour.web.common.error.CsrfExceptionMapper;
import org.candour.web.common.error.ErrorPageMapper;
import org.candour.web.common.filter.MultipartFormFilter;
import org.candour.web.common.filter.PageRateLimitFilter;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.common.savedforms.LoginRedirectFilter;
import org.candour.web.common.savedforms.PreviewRedirectFilter;
import org.candour.web.common.savedforms.PreviewReplayFilter;
import org.candour.web.common.savedforms.SavedFormCleanupFilter;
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
import org.candour.web.mail.MailController;
import org.candour.web.meetings.AgendaController;
import org.candour.web.meetings.ArrivalController;
import org.candour.web.meetings.MeetingController;
import org.candour.web.meetings.MeetingListController;
import org.candour.web.meetings.bodies.BodyController;
import org.candour.web.meetings.bodies.DutyNoteErasureController;
import org.candour.web.meetings.bodies.StandingDutyController;
import org.candour.web.meetings.decision.DecisionController;
import org.candour.web.minutes.MinutesController;
import org.candour.web.minutes.MinutesDownload;
import org.candour.web.minutes.MinutesErasureController;
import org.candour.web.notes.PrivateNotesController;
import org.candour.web.packs.MeetingPackDownload;
import org.candour.web.packs.MeetingPacksController;
import org.candour.web.packs.ReviewPackDownload;
import org.candour.web.packs.ReviewPacksController;
import org.candour.web.people.AppointController;
import org.candour.web.people.ContactDetailsController;
import org.candour.web.people.EndAppointmentController;
import org.candour.web.people.InviteController;
import org.candour.web.people.PendingInvitationController;
import org.candour.web.people.PeopleController;
import org.candour.web.people.PeopleErasureController;
import org.candour.web.people.PersonNameController;
import org.candour.web.people.WithdrawAppointmentController;
import org.candour.web.policy.PolicyController;
import org.candour.web.policy.drafts.DraftController;
import org.candour.web.policy.drafts.DraftTextController;
import org.candour.web.policy.drafts.DraftTextDownload;
import org.candour.web.policy.drafts.PolicyCompareController;
import org.candour.web.policy.drafts.PolicyUpdateController;
import org.candour.web.policy.drafts.ProposalController;
import org.candour.web.policy.drafts.SetAsideDraftsController;
import org.candour.web.policy.drafts.SubmitDraftController;
import org.candour.web.policy.drafts.VersionsController;
import org.candour.web.policy.parts.ChapterController;
import org.candour.web.policy.parts.CopyReviewTypeController;
import org.candour.web.policy.parts.DraftChecksController;
import org.candour.web.policy.parts.DraftUndoController;
import org.candour.web.policy.parts.PolicySectionController;
import org.candour.web.policy.parts.SectionRemovalController;
import org.candour.web.policy.tasks.SetupTasksController;
import org.candour.web.retention.CaseRetentionController;
import org.candour.web.retention.MeetingRetentionController;
import org.candour.web.retention.PersonRetentionController;
import org.candour.web.retention.RetentionListController;
import org.candour.web.returns.AgencyRequestController;
import org.candour.web.returns.ChronologyController;
import org.candour.web.returns.ChronologyDownload;
import org.candour.web.returns.ChronologyImportController;
import org.candour.web.returns.ReturnController;
import org.candour.web.returns.SentChronologyController;
import org.candour.web.returns.SentChronologyDownload;
import org.candour.web.sandbox.SandboxController;
import org.candour.web.sandbox.SandboxImpersonationFilter;
import org.candour.web.scrutiny.ComparisonController;
import org.candour.web.scrutiny.FiguresDownload;
import org.candour.web.scrutiny.SamplesController;
import org.candour.web.scrutiny.ScrutinyNotesController;
import org.candour.web.scrutiny.ScrutinyReviewsController;
import org.candour.web.subjectaccess.BundleDownload;
import org.candour.web.subjectaccess.SubjectAccessController;
import org.candour.web.webhooks.WebhooksController;
import org.candour.web.worklist.WorkController;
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
        OidcLoginController.class,
        SignOutController.class,
        SessionTimeoutResource.class,
        ActiveSessionsController.class,
        SavedFormsController.class,
        DemoUsersResource.class,
        HomePageController.class,
        WorkController.class,
        CaseListController.class,
        CaseController.class,
        TimelineController.class,
        AccessRequestController.class,
        AccessController.class,
        ConflictController.class,
        DeclarationController.class,
        ExportDownload.class,
        CaseFilesController.class,
        MeetingFilesController.class,
        MeetingFileErasureController.class,
        CaseFileTransfer.class,
        ReviewPacksController.class,
        ReviewPackDownload.class,
        MeetingPacksController.class,
        MeetingPackDownload.class,
        MinutesController.class,
        MinutesErasureController.class,
        MinutesDownload.class,
        MeetingFileTransfer.class,
        CaseAccessLogController.class,
        PaperController.class,
        ReturnController.class,
        ChronologyController.class,
        ChronologyImportController.class,
        ChronologyDownload.class,
        SentChronologyController.class,
        SentChronologyDownload.class,
        StepController.class,
        CaseDutyController.class,
        FactsController.class,
        RecordConfirmationController.class,
        AgencyRequestController.class,
        ActionPlanController.class,
        ActionController.class,
        ActionsController.class,
        ActionsDownload.class,
        ListDownloads.class,
        LettersController.class,
        LetterDownload.class,
        PrivateNotesController.class,
        FiguresDownload.class,
        CorrectionController.class,
        ErasureController.class,
        SetAsideController.class,
        AnotherReviewController.class,
        ArrivalController.class,
        MeetingListController.class,
        MeetingController.class,
        BodyController.class,
        StandingDutyController.class,
        DutyNoteErasureController.class,
        AgendaController.class,
        DecisionController.class,
        ReferralController.class,
        PolicyController.class,
        DraftController.class,
        SetAsideDraftsController.class,
        DraftTextController.class,
        DraftTextDownload.class,
        SubmitDraftController.class,
        ProposalController.class,
        VersionsController.class,
        PolicyCompareController.class,
        PolicyUpdateController.class,
        ChapterController.class,
        PolicySectionController.class,
        SectionRemovalController.class,
        CopyReviewTypeController.class,
        DraftUndoController.class,
        DraftChecksController.class,
        CaseMigrationController.class,
        DraftDryRunController.class,
        ComparisonController.class,
        ScrutinyReviewsController.class,
        SamplesController.class,
        ScrutinyNotesController.class,
        RefusalsController.class,
        MailController.class,
        WebhooksController.class,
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
        CloseDaysController.class,
        ClosureController.class,
        OperatorController.class,
        JoinController.class,
        SetupTasksController.class,
        SandboxController.class,
        SandboxImpersonationFilter.class,
        FormBodyFilter.class,
        MultipartFormFilter.class,
        PageRateLimitFilter.class,
        EndpointNameFilter.class,
        PeopleController.class,
        PersonNameController.class,
        AppointController.class,
        InviteController.class,
        PendingInvitationController.class,
        ContactDetailsController.class,
        EndAppointmentController.class,
        PeopleErasureController.class,
        WithdrawAppointmentController.class,
        LoginRedirectFilter.class,
        SavedFormCleanupFilter.class,
        PreviewRedirectFilter.class,
        PreviewReplayFilter.class,
        CsrfExceptionMapper.class,
        ErrorPageMapper.class);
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
        new CsrfCookie(PublicUrl.fromConfig()),
        FormMethodOverwriter.FORM_METHOD_OVERWRITE,
        FormMethodOverwriter.Options.DISABLED,
        "jersey.config.server.headers.location.relative.resolution.disabled",
        true,
        "jersey.config.server.wadl.disableWadl",
        true);
  }
}
