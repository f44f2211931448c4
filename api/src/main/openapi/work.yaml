paths:
  /partnerships/{partnership}/find:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: searchCases
      tags: [cases]
      summary: Find cases by reference, name or word
      description: >
        Searches what the caller may see of cases, returns, minutes and files, and their own notes.
        It is a POST to keep names out of URLs. The access log of each case found records the search,
        but not its text.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ToFind" }
            example: { text: "Zoe O'Brien" }
      responses:
        "200":
          description: One page of up to 25 cases and 25 meetings, newest first. Cases found by name come before those found by text.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/FoundCases" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/home:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getHome
      tags: [cases]
      summary: Get the caller's home page
      description: Their first tasks, the most urgent live reviews and the meetings ahead. Parts that do not apply to their role are empty.
      responses:
        "200":
          description: The home page.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Home" }
  /partnerships/{partnership}/home/tasks:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getHomeTasks
      tags: [cases]
      summary: List the caller's tasks of every kind
      description: Everything that the caller can do, whoever leads its case, earliest due first. A request without a due date sorts as due today.
      parameters:
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of tasks.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/HomeTasks" }
  /partnerships/{partnership}/home/mine:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getMyUnitTasks
      tags: [cases]
      summary: List the business unit's tasks that are the caller's
      description: >
        For the business unit. It leaves out what a colleague leads or covers, unless that is overdue or due today.
      parameters:
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of tasks.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/HomeTasks" }
  /partnerships/{partnership}/home/team:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getTeamTasks
      tags: [cases]
      summary: List all of the business unit's tasks
      description: >
        For the business unit. It includes colleagues' to-dos, but not their private ones.
      parameters:
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of tasks.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/HomeTasks" }
  /partnerships/{partnership}/cases/{reference}/lead:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getLeadOfficer
      tags: [cases]
      summary: Get a case's lead officer
      description: For those who read the whole case.
      responses:
        "200":
          description: The lead officer.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseLead" }
    post:
      operationId: setLeadOfficer
      tags: [cases]
      summary: Change a case's lead officer
      description: >
        For anyone in the business unit. It changes no access and no due date.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/LeadChange" }
            example: { person: martin-ellery, replaces: grace-adeyemi }
      responses:
        "200":
          description: The new lead officer.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseLead" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/work:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getWork
      tags: [cases]
      summary: List the tasks that are due, soonest first
      parameters:
        - name: mine
          in: query
          description: "Only the tasks that the caller can do now."
          schema: { type: boolean, default: false }
        - name: capped
          in: query
          description: >-
            Stops counting at 1,000, or at the page after this one, so that response time does not depend on the
            number of cases. A count of 1,001 then means more than 1,000, and `more` indicates the same for `total`.
          schema: { type: boolean, default: false }
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of tasks, with counts and upcoming meetings.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Work" }
        "400": { $ref: "#/components/responses/BadInput" }
  /partnerships/{partnership}/spreadsheets/cases:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getCasesSheet
      tags: [cases]
      summary: Export cases as a spreadsheet
      description: All cases that the caller can access, newest first.
      parameters:
        - { name: text, in: query, description: Only cases whose reference starts with this text., schema: { type: string, default: "" } }
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "400": { $ref: "#/components/responses/BadInput" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/spreadsheets/deadlines:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getDeadlinesSheet
      tags: [cases]
      summary: Export deadlines as a spreadsheet
      description: All deadlines, soonest first.
      parameters:
        - { name: mine, in: query, description: "Only the tasks that the caller can do now.", schema: { type: boolean, default: false } }
        - { name: due, in: query, description: Filter by when they are due., schema: { type: string, enum: [all, overdue, week], default: all } }
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "400": { $ref: "#/components/responses/BadInput" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/spreadsheets/actions:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getActionsSheet
      tags: [cases]
      summary: Export actions from reviews as a spreadsheet
      description: Recorded in the access log of each case included.
      parameters:
        - { name: agency, in: query, description: Filter by responsible agency., schema: { type: string, maxLength: 200 } }
        - { name: type, in: query, description: Filter by review type., schema: { type: string, maxLength: 200 } }
        - { name: which, in: query, description: Filter by status., schema: { type: string, enum: [open, overdue, waiting, closed, all], default: open } }
        - { name: text, in: query, description: Filter by text., schema: { type: string, maxLength: 200 } }
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "400": { $ref: "#/components/responses/BadInput" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/spreadsheets/figures:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getFiguresSheet
      tags: [scrutiny]
      summary: Export the statistics for a period as a spreadsheet
      description: The period's reviews, summarised by kind and listed individually. Scrutineers and the business unit only; 404 for others.
      parameters:
        - { name: from, in: query, description: "The earliest date of referral. Defaults to a year before the end of the period.", schema: { type: string, format: date } }
        - { name: to, in: query, description: The latest date of referral. Defaults to today., schema: { type: string, format: date } }
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "400": { $ref: "#/components/responses/BadInput" }
        "429": { $ref: "#/components/responses/TooOften" }

  /partnerships/{partnership}/cases/{reference}/tasks:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listCaseTasks
      tags: [cases]
      summary: List the caller's tasks in a case, and what others owe
      responses:
        "200":
          description: The tasks, most urgent first. There are none until the caller has made any declarations.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseTasks" }
  /partnerships/{partnership}/waiting:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listWaitingTasks
      tags: [work]
      summary: List the tasks that others owe
      description: >
        For the business unit. It lists the ready tasks of everyone else, including actions and recurring duties, 50 to a
        page. The pages go by due date. A reply that an outside body owes is always listed. It has no contact, and a reminder of it is
        refused.
      parameters:
        - { name: due, in: query, description: "`soon` is what is overdue or due within 10 working days. `all` adds later and undated tasks.", schema: { type: string, enum: [soon, all], default: soon } }
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: One page of tasks, with the overdue first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/WaitingTasks" }
        "400": { $ref: "#/components/responses/BadInput" }
  /partnerships/{partnership}/waiting/calls:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: recordChaseCall
      tags: [work]
      summary: Record a call about tasks that others owe
      description: >
        For the business unit. Send one request for each case. What was said is added to its log, for the business unit only.
        A promised date changes no due date, and stops no automatic reminder. Maximum body size: 128 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ChaseCall" }
            example: { tasks: [MK-2026-0012.3f9a1c07be42], text: It is with her manager., promised: "2027-01-19" }
      responses:
        "200":
          description: What was done.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ChaseReceipt" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/waiting/reminders:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: sendReminder
      tags: [work]
      summary: Send a reminder of tasks that others owe
      description: >
        For the business unit. A task whose owner has no email address is left unchased, and the request is refused if no one
        can be emailed. Without a mail server, the reminder is only recorded.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ChaseReminder" }
            example: { tasks: [MK-2026-0012.3f9a1c07be42] }
      responses:
        "200":
          description: What was done.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ChaseReceipt" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
components:
  schemas:
    WaitingTasks:
      x-record: org.candour.api.work.waiting.WaitingResponse
    WaitingTask:
      x-record: org.candour.api.work.waiting.WaitingResponse$ItemResponse
      properties:
        mainNumber: { description: "The organisation's telephone number, if the directory has one." }
    WaitingContact:
      x-record: org.candour.api.work.waiting.WaitingResponse$ContactResponse
    LastChase:
      x-record: org.candour.api.work.waiting.WaitingResponse$ChaseResponse
    ChaseReceipt:
      x-record: org.candour.api.work.waiting.WaitingResource$ReceiptResponse
    ChaseReminder:
      type: object
      required: [tasks]
      additionalProperties: false
      properties:
        tasks: { type: array, minItems: 1, maxItems: 50, items: { type: string, maxLength: 200 }, description: The ids from `listWaitingTasks`. }
    ChaseCall:
      type: object
      required: [tasks]
      additionalProperties: false
      properties:
        tasks: { type: array, minItems: 1, maxItems: 50, items: { type: string, maxLength: 200 }, description: The ids from `listWaitingTasks`. }
        with: { type: string, maxLength: 200, description: "Who it was with. The default is the task's contact." }
        "on": { type: string, format: date, description: "The day of the call. The default is today. It cannot be in the future, or before a case's task began." }
        text: { type: string, maxLength: 20000, description: "What was said. Required if any task has a case, and refused if none has." }
        promised: { type: string, format: date, description: "Today or a later date. A call without one takes back any earlier promise." }
    Work:
      x-record: org.candour.api.work.worklist.WorkListResponse
      properties:
        undated: { description: "On the first page, the oldest 100 tasks that have no due date. In the list of everyone's work, those that have only a target of the business unit come first." }
        more: { description: "Only with `capped`: whether there are more rows than `total`." }
        requests: { description: Case access requests that await the business unit. Empty for other users. }
        toConfirm: { description: "Meetings whose record the caller has yet to confirm or dispute with `answer-record`." }
    MeetingToConfirm:
      x-record: org.candour.api.work.worklist.WorkListResponse$ToConfirm
      properties:
        place: { description: The sequence number of the entry that is based on the meeting. }
        waits: { description: Whether the entry takes effect only after confirmation. }
    WaitingRequest:
      x-record: org.candour.api.work.worklist.WorkListResponse$Request
    WorkCounts:
      x-record: org.candour.application.common.lists.ListRows$Counts
    WorkRow:
      x-record: org.candour.api.work.worklist.WorkListResponse$Row
      description: "A task that is due. The reference is empty if it belongs to no case."
      properties:
        dueBefore: { description: The instant at which it becomes overdue. }
        body: { description: "For a recurring task outside any case, the body that it belongs to. Empty if there is none." }
        duty: { description: The standing duty. Absent for a meeting. }
        nobody: { description: "A message saying that no one is available to do the task, if so." }
    ToFind:
      type: object
      required: [text]
      additionalProperties: false
      properties:
        text: { type: string, description: "A case reference in any common form, a name, or words to search for. Accents are ignored." }
        page: { type: integer, minimum: 1, default: 1 }
    OpenTask:
      x-record: org.candour.api.work.worklist.OpenTaskResponse
      properties:
        review: { description: Absent for a duty of the case itself. }
        step: { description: "The id of its step or, for a task on a report or draft, of that document." }
        owes: { description: "The code of its owner, such as `agency:police` or `business unit`." }
        target: { description: "Present, and true, if its date is only a target, which is never overdue." }
        waitingSince: { description: The day on which it could first be done. }
    CaseTasks:
      x-record: org.candour.api.work.worklist.CaseTasksResponse
      properties:
        listed: { description: "The rows of the caller's task list that belong to this case, including actions and private tasks." }
        yours: { description: "The caller's tasks in the procedure." }
        queued: { description: "The caller's tasks that follow another of theirs because they have no due date or are notices of the same decision. They can be done now." }
        waitingForOthers: { description: Only from the reviews that the caller reads in full. }
    Home:
      x-record: org.candour.api.work.worklist.HomeResponse
      properties:
        role: { description: "business-unit, scrutineer, chair, member, agency-contact or reviewer." }
        tasks: { description: "The first of the caller's dated tasks. `getWork` has the full list." }
        approvals: { description: A chair's endorsements and individual decisions. }
        liveReviews: { description: "A count above 1,000 means more than 1,000." }
        reviewsPastLimit: { description: 101 means more than 100. }
        overdueReturns: { description: 101 means more than 100. }
        reviews: { description: The most urgent reviews before and after the decision. }
        timeLimits: { description: The first 100 clocks that end in the next five weeks. }
        toDeclare: { description: The cases at the caller's next meeting that need their declarations. }
    HomeTasks:
      x-record: org.candour.api.work.worklist.OwnTasksResponse
      properties:
        more: { description: "Whether there are more tasks than `total`." }
        nextDue: { description: The first due date that is still to come. }
    HomeTask:
      x-record: org.candour.api.work.worklist.OwnTasksResponse$Row
      properties:
        kind: { description: "What it arose from, such as `work`, `referral` or `access-request`. More kinds may be added." }
        reference: { description: Absent if it belongs to no case. }
        path: { description: "The page where it is done, below the partnership's own." }
        officer: { description: "Only in `mine` and `team`: its case's lead officer, or the member whose own task it is." }
    UnitOfficer:
      x-record: org.candour.api.work.worklist.OfficerResponse
      properties:
        awayUntil: { description: The last day of their absence. Absent while they are at work. }
        coveredBy: { description: "Their cover, if that person is in the business unit, is at work and can open the case." }
    CaseLead:
      x-record: org.candour.api.work.worklist.LeadResource$LeadResponse
      properties:
        lead: { description: "Absent if there is none, or they have left the business unit or have a conflict of interest." }
        candidates: { description: The members who can lead it. Empty unless the caller can change the lead officer. }
    LeadChange:
      type: object
      additionalProperties: false
      properties:
        person: { type: string, maxLength: 80, description: The new lead officer. Omit it to leave the case with none. }
        replaces: { type: string, maxLength: 80, description: "The present lead officer. Omit it if there is none. If it is wrong, nothing is recorded and the response is 422." }
    HomeReview:
      x-record: org.candour.api.work.worklist.HomeResponse$Review
    HomeClock:
      x-record: org.candour.api.work.worklist.HomeResponse$Clock
      properties:
        unit: { description: "working-day, day or month." }
        position: { description: The unit that today falls in. }
    HomeTimeLimit:
      x-record: org.candour.api.work.worklist.HomeResponse$TimeLimit
    HomeAgencyCount:
      x-record: org.candour.application.work.home.HomeView$AgencyCount
    HomeTimeliness:
      x-record: org.candour.application.work.home.HomeView$Timeliness
      description: For a chair, how many of the reviews that they read met their first time limit this year.
      properties:
        latestOnly: { description: Whether only the latest reviews were counted. }
    HomeContact:
      x-record: org.candour.application.cases.BusinessUnitContact
      description: The member of the business unit whom an agency contact can ask.
