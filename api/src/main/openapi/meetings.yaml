paths:
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/packs:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
    get:
      operationId: listReviewPacks
      tags: [cases]
      summary: List a review's packs
      responses:
        "200":
          description: The first pack and its supplements.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Packs" }
        "429": { $ref: "#/components/responses/TooOften" }
    post:
      operationId: createReviewPack
      tags: [cases]
      summary: Create or rebuild the pack, or add late papers to one that has been sent
      description: |
        Business unit only. The pack is generated in the background within seconds: poll it until `pages` is not 0.
        A pack that has not been sent is rebuilt under the same number. Refused if nothing has changed.
      responses:
        "201":
          description: All packs. `Location` is the URL of the new one.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Packs" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/packs/{number}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: number, in: path, required: true, description: "1 for the first pack; higher numbers are supplements.", schema: { type: integer, format: int32, minimum: 1 } }
    get:
      operationId: getReviewPack
      tags: [cases]
      summary: Get the parts of a pack that the caller may read
      description: Recorded in the access log of each case in the pack.
      responses:
        "200":
          description: The pack's content, with the page numbers of its PDF.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Pack" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/packs/{number}/notes:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: number, in: path, required: true, description: "1 for the first pack; higher numbers are supplements.", schema: { type: integer, format: int32, minimum: 1 } }
    post:
      operationId: saveReviewPackNote
      tags: [cases]
      summary: Save a private note on a part of a pack
      description: >
        Only the caller can read the note. Refused if the part is hidden from the caller or belongs to no case. Logged
        as an access to the pack. Maximum body size: 128 kB.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PackNote" }
            example: { part: 2, text: Ask about the second visit. }
      responses:
        "200":
          description: The pack, with the note.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Pack" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/packs/{number}/pdf:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: number, in: path, required: true, description: "1 for the first pack; higher numbers are supplements.", schema: { type: integer, format: int32, minimum: 1 } }
    get:
      operationId: getReviewPackPdf
      tags: [cases]
      summary: Download the caller's PDF of a pack
      description: "Contains the parts that the caller may read. Not found until it has been generated: request it with a `POST` to the same URL. Recorded in the access log."
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
    post:
      operationId: createReviewPackPdf
      tags: [cases]
      summary: Request a PDF of the parts of a pack that the caller may read
      description: The PDF is generated in the background within seconds. The pack's `pdf.state` shows the progress.
      responses:
        "200":
          description: The current pack.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Pack" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/meetings:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listMeetings
      tags: [meetings]
      summary: List the meetings of all bodies
      responses:
        "200":
          description: The meetings.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Meetings" }
  /partnerships/{partnership}/bodies/{body}/meetings:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
    post:
      operationId: scheduleMeeting
      tags: [meetings]
      summary: Schedule a meeting of a body
      description: "Maximum body size: 16 kB."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/MeetingCall" }
            example: { startsAt: "2026-02-02T10:00:00Z", mode: in-room }
      responses:
        "201":
          description: The meeting. `Location` is its URL.
          headers:
            Location: { schema: { type: string, format: uri-reference }, description: "The path of the meeting." }
            ETag: { $ref: "#/components/headers/ETag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Meeting" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/bodies:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listBodies
      tags: [meetings]
      summary: List the bodies in the framework in force
      responses:
        "200":
          description: The bodies.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Bodies" }
  /partnerships/{partnership}/bodies/{body}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
    get:
      operationId: getBody
      tags: [meetings]
      summary: Get a body with its meeting programme, duties and agenda
      responses:
        "200": { $ref: "#/components/responses/BodyNow" }
  /partnerships/{partnership}/bodies/{body}/attendance:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
    get:
      operationId: getAttendance
      tags: [meetings]
      summary: Get members' attendance over the last twelve months
      description: For users who administer the body's meetings, and scrutineers. Other users get no names. Cancelled meetings do not count as absences.
      responses:
        "200":
          description: A row for each member.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Attendance" }
  /partnerships/{partnership}/duties:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listDuties
      tags: [meetings]
      summary: List the standing duties (those outside any review) with their status
      responses:
        "200":
          description: The duties, grouped by body.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Duties" }
  /partnerships/{partnership}/duties/{duty}/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/duty"
    post:
      operationId: recordOnDuty
      tags: [meetings]
      summary: Complete a standing duty, withdraw that entry, or erase its note
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DutyEntry" }
            examples:
              do-duty:
                summary: Record the duty as done
                value: { do: do-duty, note: Twelve decisions were looked at. }
              take-back-duty:
                summary: Withdraw an entry recorded by mistake
                value: { do: take-back-duty, place: 4 }
              erase:
                summary: Erase the completion note permanently
                value: { do: erase, values: [{ place: 4, field: note }], reason: It named a child., confirm: cannot be undone }
      responses:
        "200": { $ref: "#/components/responses/BodyNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    get:
      operationId: getMeeting
      tags: [meetings]
      summary: Get a meeting with its agenda items, attendance and quorum
      responses:
        "200": { $ref: "#/components/responses/MeetingNow" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/items/{item}/suggested-answers:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - name: item
        in: path
        required: true
        description: The id of a case's item on the agenda.
        schema: { type: string }
    get:
      operationId: getSuggestedAnswers
      tags: [meetings]
      summary: Get the answers that the record already holds for a decision
      description: Such as who decided and which agencies contributed. Check them, then send them with `decide-item`.
      responses:
        "200":
          description: The suggested answers, by question id.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SuggestedAnswers" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    post:
      operationId: recordOnMeeting
      tags: [meetings]
      summary: Record an entry in a body's journal
      description: |
        `do` selects the operation: agenda items, arrivals, departures, taking the chair, interests, a decision with
        its votes and dissent, a disagreement, or an erasure in the body's journal. `decide-item`, `disagree-on-item`,
        `correct-attendance` and `erase` require `If-Match`. Maximum body size: 256 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/ifMatch"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/MeetingEntry" }
            examples:
              arrive:
                summary: Record an arrival
                value: { do: arrive, person: p-ann, as: member, mode: remote, seat: police }
              take-chair:
                summary: An attendee takes the chair
                value: { do: take-chair, person: p-ann }
              decide-item:
                summary: The body decides an item, with votes
                value:
                  do: decide-item
                  item: i1
                  option: no-review
                  answers: { rationale: The learning is already known. }
                  votes: [ { person: p-ann, seat: police, ballot: aye }, { person: p-ben, seat: icb, ballot: "no" } ]
      responses:
        "200": { $ref: "#/components/responses/MeetingNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/MeetingChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "428": { $ref: "#/components/responses/TagNeeded" }
  /partnerships/{partnership}/bodies/{body}/business:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
    get:
      operationId: listUpcomingBusiness
      tags: [meetings]
      summary: List the items that a body has yet to take
      description: Members, the business unit and the scrutineer see them all. Other users see those that they raised.
      responses:
        "200":
          description: The items.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/UpcomingBusiness" }
    post:
      operationId: proposeAgendaItem
      tags: [meetings]
      summary: Raise an item for a body's next meeting
      description: For the members of any body, the business unit and the scrutineer. The meeting need not be booked yet.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/NewBusinessItem" }
      responses:
        "200":
          description: The items, including the new one.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/UpcomingBusiness" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/business:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    get:
      operationId: getMeetingBusiness
      tags: [meetings]
      summary: Get a meeting's ordinary business
      description: For the body's members, the business unit and the scrutineer.
      responses:
        "200":
          description: The items, motions and questions from the public.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/MeetingBusiness" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/business/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    post:
      operationId: recordMeetingBusiness
      tags: [meetings]
      summary: Record ordinary business
      description: |
        `do` selects the operation. `put-motion`, `submit-meeting` and `publish-meeting` require `If-Match`. Maximum body size: 256 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/ifMatch"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/BusinessEntry" }
            examples:
              add-item:
                summary: Add a financial item
                value: { do: add-item, title: Grant for night wardens, business: financial, inPublic: true }
      responses:
        "200":
          description: The meeting's business now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/MeetingBusiness" }
        "412": { $ref: "#/components/responses/BusinessChanged" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "428": { $ref: "#/components/responses/TagNeeded" }
  /partnerships/{partnership}/minutes:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listMinutes
      tags: [meetings]
      summary: List the minutes that await the caller
      responses:
        "200":
          description: Minutes to confirm, and minutes returned for changes.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/WaitingMinutes" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    get:
      operationId: getMinutes
      tags: [meetings]
      summary: Get the latest minutes of a meeting that the caller may read
      description: |
        The business unit gets the draft, which is generated from the journal. The meeting's chair gets the version
        sent to them. Members of the body and scrutineers get the confirmed minutes. Items for cases that the caller
        cannot access are omitted.
      responses:
        "200": { $ref: "#/components/responses/MinutesNow" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    post:
      operationId: recordOnMinutes
      tags: [meetings]
      summary: Edit, send, confirm or return minutes
      description: |
        `do` selects the operation. Text generated from the journal cannot be edited here: correct the journal, or add
        text alongside it. Maximum body size: 128 kB. To erase confirmed text, send `erase` to the meeting with
        `place`, and the part's id as `field`.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/MinutesEntry" }
            examples:
              write:
                summary: Add text to a part of the minutes
                value: { do: write-minutes, part: other-business, text: The chair thanked everybody., seen: e3b0c44298fc1c14 }
              confirm:
                summary: Confirm the minutes
                value: { do: confirm-minutes, place: 41 }
      responses:
        "200": { $ref: "#/components/responses/MinutesNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes/versions/{version}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - $ref: "#/components/parameters/minutesVersion"
    get:
      operationId: getMinutesVersion
      tags: [meetings]
      summary: Get a version of a meeting's minutes
      responses:
        "200": { $ref: "#/components/responses/MinutesNow" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes/versions/{version}/pdf:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - $ref: "#/components/parameters/minutesVersion"
    get:
      operationId: getMinutesPdf
      tags: [meetings]
      summary: Download a version of the minutes as a tagged PDF
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes/versions/{version}/word:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - $ref: "#/components/parameters/minutesVersion"
    get:
      operationId: getMinutesWord
      tags: [meetings]
      summary: Download a version of the minutes as a Word document
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    get:
      operationId: listMeetingPacks
      tags: [meetings]
      summary: List a meeting's packs
      responses:
        "200":
          description: The first pack and its supplements.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Packs" }
        "429": { $ref: "#/components/responses/TooOften" }
    post:
      operationId: createMeetingPack
      tags: [meetings]
      summary: Create or rebuild the pack, or add late papers to one that has been sent
      description: |
        Business unit only. The pack is generated in the background within seconds: poll it until `pages` is not 0.
        A pack that has not been sent is rebuilt under the same number. Refused if nothing has changed.
      responses:
        "201":
          description: All packs. `Location` is the URL of the new one.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Packs" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs/{number}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - { name: number, in: path, required: true, description: "1 for the first pack; higher numbers are supplements.", schema: { type: integer, format: int32, minimum: 1 } }
    get:
      operationId: getMeetingPack
      tags: [meetings]
      summary: Get the parts of a pack that the caller may read
      description: Recorded in the access log of each case in the pack.
      responses:
        "200":
          description: The pack's content, with the page numbers of its PDF.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Pack" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs/dispatch:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    get:
      operationId: getPackDispatch
      tags: [meetings]
      summary: See what sending a meeting's pack would do
      description: For the business unit. Lists the recipients, and the tasks that sending completes.
      responses:
        "200":
          description: The recipients and tasks.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PackDispatch" }
        "429": { $ref: "#/components/responses/TooOften" }
    post:
      operationId: sendPack
      tags: [meetings]
      summary: Send a meeting's pack to its members
      description: >
        For the business unit. Brings the pack up to date, emails each recipient a link, once for each pack, and
        completes the steps marked `done by sending papers`. A question that the pack itself answers can be left out.
        Refused if there are no papers, and for a cancelled meeting.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SendPack" }
            example: {}
      responses:
        "200":
          description: The state after sending.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PackDispatch" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs/{number}/notes:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - { name: number, in: path, required: true, description: "1 for the first pack; higher numbers are supplements.", schema: { type: integer, format: int32, minimum: 1 } }
    post:
      operationId: saveMeetingPackNote
      tags: [meetings]
      summary: Save a private note on a part of a pack
      description: >
        Only the caller can read the note. Refused if the part is hidden from the caller or belongs to no case. Logged
        as an access to the pack. Maximum body size: 128 kB.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PackNote" }
            example: { part: 2, text: Ask about the second visit. }
      responses:
        "200":
          description: The pack, with the note.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Pack" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs/{number}/pdf:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - { name: number, in: path, required: true, description: "1 for the first pack; higher numbers are supplements.", schema: { type: integer, format: int32, minimum: 1 } }
    get:
      operationId: getMeetingPackPdf
      tags: [meetings]
      summary: Download the caller's PDF of a pack
      description: "Contains the parts that the caller may read. Not found until it has been generated: request it with a `POST` to the same URL. Recorded in the access log."
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
    post:
      operationId: createMeetingPackPdf
      tags: [meetings]
      summary: Request a PDF of the parts of a pack that the caller may read
      description: The PDF is generated in the background within seconds. The pack's `pdf.state` shows the progress.
      responses:
        "200":
          description: The current pack.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Pack" }
        "429": { $ref: "#/components/responses/TooOften" }

components:
  schemas:
    SuggestedAnswers:
      x-record: org.candour.api.meetings.MeetingsResource$SuggestedAnswersResponse
    MeetingCall:
      type: object
      required: [startsAt, mode]
      additionalProperties: false
      properties:
        startsAt: { $ref: "#/components/schemas/GivenWhen" }
        mode: { $ref: "#/components/schemas/Mode" }
        basis: { $ref: "#/components/schemas/Basis" }
        happened: { $ref: "#/components/schemas/GivenWhen" }
        why: { type: string, maxLength: 20000 }
    Mode:
      type: string
      enum: [in-room, remote]
    BusinessEntry:
      description: An operation on ordinary business, selected by `do`.
      oneOf:
        - $ref: "#/components/schemas/AddBusinessItem"
        - $ref: "#/components/schemas/ChangeBusinessItem"
        - $ref: "#/components/schemas/CloseBusinessItem"
        - $ref: "#/components/schemas/PutMotion"
        - $ref: "#/components/schemas/DeclareItemInterest"
        - $ref: "#/components/schemas/AgreeItemActions"
        - $ref: "#/components/schemas/SetStream"
        - $ref: "#/components/schemas/RecordQuestion"
        - $ref: "#/components/schemas/AnswerQuestion"
        - $ref: "#/components/schemas/WithdrawBusinessEntry"
        - $ref: "#/components/schemas/SubmitMeeting"
        - $ref: "#/components/schemas/PublishMeeting"
        - $ref: "#/components/schemas/UnpublishMeeting"
      discriminator:
        propertyName: do
        mapping:
          add-item: "#/components/schemas/AddBusinessItem"
          change-item: "#/components/schemas/ChangeBusinessItem"
          close-item: "#/components/schemas/CloseBusinessItem"
          put-motion: "#/components/schemas/PutMotion"
          declare-item-interest: "#/components/schemas/DeclareItemInterest"
          agree-item-actions: "#/components/schemas/AgreeItemActions"
          set-stream: "#/components/schemas/SetStream"
          record-question: "#/components/schemas/RecordQuestion"
          answer-question: "#/components/schemas/AnswerQuestion"
          withdraw-entry: "#/components/schemas/WithdrawBusinessEntry"
          submit-meeting: "#/components/schemas/SubmitMeeting"
          publish-meeting: "#/components/schemas/PublishMeeting"
          unpublish-meeting: "#/components/schemas/UnpublishMeeting"
    AddBusinessItem:
      description: Adds an item to the agenda.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, title]
          properties:
            do: { type: string, enum: [add-item] }
            title: { type: string, maxLength: 200 }
            summary: { type: string, maxLength: 20000 }
            business: { type: string, maxLength: 200, description: "A kind of business of the body. Omit it for ordinary business." }
            inPublic: { type: boolean, default: false }
            exemption: { type: string, maxLength: 20000, description: "Why the item is not public. Required if the body meets in public." }
            reference: { type: string, maxLength: 200, description: "A case or matter that the caller can open. Such an item is never public." }
    ChangeBusinessItem:
      description: Replaces an item's details. The kind of business cannot change after a vote.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, title]
          properties:
            do: { type: string, enum: [change-item] }
            item: { type: string, maxLength: 200 }
            title: { type: string, maxLength: 200 }
            summary: { type: string, maxLength: 20000 }
            business: { type: string, maxLength: 200, description: "A kind of business of the body. Omit it for ordinary business." }
            inPublic: { type: boolean, default: false }
            exemption: { type: string, maxLength: 20000, description: "Why the item is not public. Required if the body meets in public." }
    CloseBusinessItem:
      description: Notes an item, defers it to the next meeting, refers it to another body or removes it.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, outcome]
          properties:
            do: { type: string, enum: [close-item] }
            item: { type: string, maxLength: 200 }
            outcome: { $ref: "#/components/schemas/ItemOutcome" }
            to: { type: string, maxLength: 200, description: "The body that it is referred to." }
            note: { type: string, maxLength: 20000, description: "Required to remove an item. The other body reads the note of a referral." }
    PutMotion:
      description: Records a motion, carried or lost under the body's rules. Every voter present needs a ballot. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, wording]
          properties:
            do: { type: string, enum: [put-motion] }
            item: { type: string, maxLength: 200 }
            wording: { type: string, maxLength: 20000 }
            votes: { type: array, items: { $ref: "#/components/schemas/Vote" } }
            result: { type: string, enum: [carried, lost], description: "The result that the chair declared. Required if the policy sets no voting rule." }
    DeclareItemInterest:
      description: Records that a person takes no part in an item.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, person]
          properties:
            do: { type: string, enum: [declare-item-interest] }
            item: { type: string, maxLength: 200 }
            person: { type: string, minLength: 1, maxLength: 80 }
    AgreeItemActions:
      description: Records actions in the matter of the body's year.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, actions]
          properties:
            do: { type: string, enum: [agree-item-actions] }
            item: { type: string, maxLength: 200 }
            actions: { type: array, items: { $ref: "#/components/schemas/NewAction" } }
    SetStream:
      description: Sets the link for watching a public meeting. Omit `link` to remove it.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [set-stream] }
            link: { type: string, maxLength: 20000, description: "Must start with https://" }
    RecordQuestion:
      description: Records a question from the public. It must have been received before the meeting started.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, asker, question]
          properties:
            do: { type: string, enum: [record-question] }
            asker: { type: string, maxLength: 200 }
            question: { type: string, maxLength: 20000 }
    AnswerQuestion:
      description: Records the response to a question from the public.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place, response]
          properties:
            do: { type: string, enum: [answer-question] }
            place: { type: integer, format: int64, minimum: 1 }
            response: { type: string, maxLength: 20000 }
    WithdrawBusinessEntry:
      description: Withdraws an outcome, motion, paper or question that was recorded by mistake.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place]
          properties:
            do: { type: string, enum: [withdraw-entry] }
            place: { type: integer, format: int64, minimum: 1 }
    SubmitMeeting:
      description: Sends the public part to a second person, who then sends `publish-meeting`. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, checker]
          properties:
            do: { type: string, enum: [submit-meeting] }
            checker: { type: string, maxLength: 80, description: Another member of the body or of the business unit. }
            reason: { type: string, maxLength: 20000, description: Why what the search found can be published. }
            lookedAtUnchecked: { type: boolean, description: Confirms that what could not be searched has been read. }
    PublishMeeting:
      description: Publishes the current public items, papers, questions and confirmed minutes. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [publish-meeting] }
    UnpublishMeeting:
      description: Takes the meeting off the public page.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [unpublish-meeting] }
    NewBusinessItem:
      type: object
      required: [title]
      properties:
        title: { type: string, maxLength: 200 }
        summary: { type: string, maxLength: 20000 }
        business: { type: string, maxLength: 200, description: "A kind of business of the body. Omit it for ordinary business." }
        inPublic: { type: boolean, default: false }
        exemption: { type: string, maxLength: 20000, description: "Why the item is not public. Required if the body meets in public." }
        reference: { type: string, maxLength: 200, description: "A case or matter that the caller can open. Such an item is never public." }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    ItemOutcome:
      type: string
      enum: [noted, agreed, deferred, referred, removed]
    UpcomingBusiness:
      x-record: org.candour.api.meetings.business.UpcomingBusinessResource$UpcomingResponse
      properties:
        kindsOfBusiness: { description: "Their names, by id." }
    UpcomingItem:
      x-record: org.candour.api.meetings.business.UpcomingBusinessResource$LineResponse
      properties:
        meeting: { description: "Absent until a meeting is booked." }
    MeetingBusiness:
      x-record: org.candour.api.meetings.business.BusinessResponse
      properties:
        hidden: { description: "The number of items left out because of a conflict of interest, or until the business unit has checked their text." }
    BusinessItem:
      x-record: org.candour.api.meetings.business.BusinessResponse$ItemResponse
      properties:
        number: { description: "Its number among the business and cases, such as `2`, or `2a` for a late item. Absent if it was removed." }
        standing: { description: "The id of the standing item in the framework." }
        shows: { description: "The actions that are taken under this item. List them with `GET /actions`." }
    ItemContent:
      x-record: org.candour.application.meetings.business.ItemContent
      description: What a case or matter passed to the body with an item. Text that may identify a person is left out.
    MotionVoter:
      x-record: org.candour.api.meetings.business.BusinessResponse$VoterResponse
    Motion:
      x-record: org.candour.api.meetings.business.BusinessResponse$MotionResponse
      properties:
        effective: { description: "False if it was withdrawn, or was reported and broke a rule." }
    BusinessOutcome:
      x-record: org.candour.api.meetings.business.BusinessResponse$OutcomeResponse
      properties:
        outcome: { $ref: "#/components/schemas/ItemOutcome" }
    BusinessAction:
      x-record: org.candour.api.meetings.business.BusinessResponse$ActionResponse
    PublicQuestion:
      x-record: org.candour.api.meetings.business.BusinessResponse$QuestionResponse
    MeetingEntry:
      description: A meeting operation, selected by `do`.
      oneOf:
        - $ref: "#/components/schemas/ListItem"
        - $ref: "#/components/schemas/MoveMeeting"
        - $ref: "#/components/schemas/ChangeMeeting"
        - $ref: "#/components/schemas/MoveItem"
        - $ref: "#/components/schemas/RemoveItem"
        - $ref: "#/components/schemas/DeferItem"
        - $ref: "#/components/schemas/CallOffMeeting"
        - $ref: "#/components/schemas/SetJoiningLink"
        - $ref: "#/components/schemas/SetMeetingDetails"
        - $ref: "#/components/schemas/AnswerInvitation"
        - $ref: "#/components/schemas/Arrive"
        - $ref: "#/components/schemas/Depart"
        - $ref: "#/components/schemas/TakeChair"
        - $ref: "#/components/schemas/DeclareInterest"
        - $ref: "#/components/schemas/Invite"
        - $ref: "#/components/schemas/EndInvitation"
        - $ref: "#/components/schemas/DecideItem"
        - $ref: "#/components/schemas/DisagreeOnItem"
        - $ref: "#/components/schemas/CorrectAttendance"
        - $ref: "#/components/schemas/Erase"
      discriminator:
        propertyName: do
        mapping:
          list-item: "#/components/schemas/ListItem"
          move-meeting: "#/components/schemas/MoveMeeting"
          change-meeting: "#/components/schemas/ChangeMeeting"
          move-item: "#/components/schemas/MoveItem"
          remove-item: "#/components/schemas/RemoveItem"
          defer-item: "#/components/schemas/DeferItem"
          call-off-meeting: "#/components/schemas/CallOffMeeting"
          set-joining-link: "#/components/schemas/SetJoiningLink"
          set-meeting-details: "#/components/schemas/SetMeetingDetails"
          answer-invitation: "#/components/schemas/AnswerInvitation"
          arrive: "#/components/schemas/Arrive"
          depart: "#/components/schemas/Depart"
          take-chair: "#/components/schemas/TakeChair"
          declare-interest: "#/components/schemas/DeclareInterest"
          invite: "#/components/schemas/Invite"
          end-invitation: "#/components/schemas/EndInvitation"
          decide-item: "#/components/schemas/DecideItem"
          disagree-on-item: "#/components/schemas/DisagreeOnItem"
          correct-attendance: "#/components/schemas/CorrectAttendance"
          erase: "#/components/schemas/Erase"
    DutyEntry:
      description: "An operation on a standing duty, selected by `do`."
      oneOf:
        - $ref: "#/components/schemas/DoDuty"
        - $ref: "#/components/schemas/TakeBackDuty"
        - $ref: "#/components/schemas/Erase"
      discriminator:
        propertyName: do
        mapping:
          do-duty: "#/components/schemas/DoDuty"
          take-back-duty: "#/components/schemas/TakeBackDuty"
          erase: "#/components/schemas/Erase"
    DoDuty:
      description: Records the duty as done. Sent by its owner, or reported by the business unit on their behalf. A duty that opens a matter can only be reported, with the date of the work.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [do-duty] }
            note: { type: string, maxLength: 20000, description: "What was done, and where the evidence can be found. It is required." }
            covers: { $ref: "#/components/schemas/GivenDay", description: "For a duty that is met by a report on a period, any day of that period. It is required." }
    TakeBackDuty:
      description: Withdraws an entry recorded by mistake. It stays in the journal but no longer counts.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place]
          properties:
            do: { type: string, enum: [take-back-duty] }
            place: { type: integer, format: int64, minimum: 1 }
    ListItem:
      description: Adds a review step to the agenda.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, reference, review, step]
          properties:
            do: { type: string, enum: [list-item] }
            reference: { type: string, maxLength: 200 }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
    MoveMeeting:
      description: Reschedules the meeting, with everything planned for it. For the business unit or the chair.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, startsAt]
          properties:
            do: { type: string, enum: [move-meeting] }
            startsAt: { $ref: "#/components/schemas/GivenWhen" }
    CallOffMeeting:
      description: Cancels the meeting, and the plans that depend on it. For the business unit or the chair.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, reason]
          properties:
            do: { type: string, enum: [call-off-meeting] }
            reason: { type: string, maxLength: 20000 }
    SetJoiningLink:
      description: |
        Sets the online joining link, which is sent to the calendars of all expected attendees. Omit `link` to remove
        it. Only the business unit or the chair can do this, except that whoever booked the meeting can give its first details.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [set-joining-link] }
            link: { type: string, maxLength: 20000, description: "Must start with https://", example: "https://video.example.org/j/1" }
    SetMeetingDetails:
      description: |
        Replaces the venue, length and joining link, and updates the calendars of all expected attendees. A field that
        is omitted is removed. Only the business unit or the chair can do this, except that whoever booked the meeting can give its first details.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [set-meeting-details] }
            place: { type: string, maxLength: 200, example: "Room 2, Civic Offices" }
            minutes: { type: integer, minimum: 1, maximum: 720, example: 90 }
            link: { type: string, maxLength: 20000, description: "Must start with https://" }
    ChangeMeeting:
      description: |
        Replaces the start, format, venue, length and joining link, and sends each expected attendee one update. An
        optional field that is omitted is removed.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, startsAt, mode]
          properties:
            do: { type: string, enum: [change-meeting] }
            startsAt: { $ref: "#/components/schemas/GivenWhen" }
            mode: { $ref: "#/components/schemas/Mode" }
            place: { type: string, maxLength: 200, example: "Room 2, Civic Offices" }
            minutes: { type: integer, minimum: 1, maximum: 720, example: 90 }
            link: { type: string, maxLength: 20000, description: "Must start with https://" }
    MoveItem:
      description: |
        Moves a case or an item of ordinary business one place on the agenda. Only the business unit can do this, and
        only until the item has gone out with a pack.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, direction]
          properties:
            do: { type: string, enum: [move-item] }
            item: { type: string, minLength: 1, maxLength: 200 }
            direction: { type: string, enum: [up, down] }
    AnswerInvitation:
      description: |
        Records whether an expected attendee will come. Users reply for themselves; the business unit can reply for
        others. Rescheduling the meeting asks for new replies.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, comes]
          properties:
            do: { type: string, enum: [answer-invitation] }
            person: { type: string, minLength: 1, maxLength: 80 }
            comes: { type: boolean, description: "False means that they send apologies." }
            deputy: { type: string, minLength: 1, maxLength: 80, description: "The person attending in their place, from their `deputies`." }
    Arrive:
      description: Records an arrival.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, as, mode]
          properties:
            do: { type: string, enum: [arrive] }
            person: { type: string, minLength: 1, maxLength: 80 }
            as: { $ref: "#/components/schemas/AttendanceClass" }
            mode: { $ref: "#/components/schemas/Mode" }
            seat: { type: string, maxLength: 200, description: "The seat taken, by a member or deputy." }
    Depart:
      description: Records a departure.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [depart] }
            person: { type: string, minLength: 1, maxLength: 80 }
    TakeChair:
      description: |
        An attendee takes the chair until they leave or another takes over. If the framework says who chairs,
        decisions require a chair. Eligibility is checked for each item.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [take-chair] }
            person: { type: string, minLength: 1, maxLength: 80 }
    DeclareInterest:
      description: Declares that a person has an interest in an item and takes no part in it. This is also a conflict of interest in the case, and removes their access to it.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, person]
          properties:
            do: { type: string, enum: [declare-interest] }
            item: { type: string, maxLength: 200 }
            person: { type: string, minLength: 1, maxLength: 80 }
    Invite:
      description: Invites a person to one item. The invitation gives access to that item only, until it is concluded or the day of the meeting ends.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, person]
          properties:
            do: { type: string, enum: [invite] }
            item: { type: string, maxLength: 200 }
            person: { type: string, minLength: 1, maxLength: 80 }
    RemoveItem:
      description: |
        Takes a case off the agenda, until its item has an outcome. Packs that were sent keep its papers. For the business
        unit or the chair.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item]
          properties:
            do: { type: string, enum: [remove-item] }
            item: { type: string, maxLength: 200 }
    DeferItem:
      description: |
        Records that a meeting that has started left a case for another meeting. The item's `concluded` is then
        `deferred to another meeting`. For the business unit or the chair.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item]
          properties:
            do: { type: string, enum: [defer-item] }
            item: { type: string, maxLength: 200 }
    EndInvitation:
      description: Withdraws an invitation to an item.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, person]
          properties:
            do: { type: string, enum: [end-invitation] }
            item: { type: string, maxLength: 200 }
            person: { type: string, minLength: 1, maxLength: 80 }
    DecideItem:
      description: |
        Records the body's decision on an item, or settles a disagreement escalated to this body. Votes record dissent
        by name. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, option]
          properties:
            do: { type: string, enum: [decide-item] }
            item: { type: string, maxLength: 200 }
            option: { type: string, maxLength: 200 }
            answers: { $ref: "#/components/schemas/AnswerMap" }
            votes: { type: array, items: { $ref: "#/components/schemas/Vote" } }
            adopts: { type: integer, format: int64, minimum: 1, description: The sequence number of an earlier report that had no effect and that this decision adopts. }
            dissentReasons: { type: string, maxLength: 20000, description: The reasons of those who voted against. }
    DisagreeOnItem:
      description: |
        Records that the body cannot agree on an item, and escalates it: from the decision makers to the first level,
        or from one level to the next. `option` and `answers` keep the proposal for whoever settles it. They may be
        incomplete, take no documents and set no case facts. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, reason]
          properties:
            do: { type: string, enum: [disagree-on-item] }
            item: { type: string, maxLength: 200 }
            reason: { type: string, maxLength: 20000 }
            votes: { type: array, items: { $ref: "#/components/schemas/Vote" } }
            option: { type: string, maxLength: 200, description: The outcome that was proposed. }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    CorrectAttendance:
      description: Withdraws an incorrect arrival, departure or turn in the chair at this meeting, by its sequence number in the body's journal. To undo the withdrawal of an arrival, report `arrive` with the original time in `happened`. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place]
          properties:
            do: { type: string, enum: [correct-attendance] }
            place: { type: integer, format: int64, minimum: 1 }
    Vote:
      type: object
      required: [person, seat, ballot]
      additionalProperties: false
      properties:
        person: { type: string, minLength: 1, maxLength: 80 }
        seat: { type: string, maxLength: 200, description: "The voter's seat. `casting vote` is the chair's second vote in a tie, if the framework provides one." }
        ballot: { type: string, enum: [aye, "no", abstain] }
    AttendanceClass:
      type: string
      enum: [member, deputy, in-attendance, invitee, presenter]
    Packs:
      x-record: org.candour.api.meetings.packs.AbstractPacksResource$PacksResponse
      properties:
        fresh: { description: "The number of parts added since the last pack. Counted only for users who may create a pack." }
    SendPack:
      type: object
      additionalProperties: false
      properties:
        answers: { $ref: "#/components/schemas/AnswerMap" }
        cases:
          description: Answers of yes or no that differ between the cases on the agenda. Each overrides `answers` for its case. A reference that is repeated or is not on the agenda is refused.
          type: array
          items:
            type: object
            required: [reference]
            additionalProperties: false
            properties:
              reference: { type: string, maxLength: 200 }
              answers: { $ref: "#/components/schemas/AnswerMap" }
    PackDispatch:
      x-record: org.candour.api.meetings.packs.PackDispatchResponse
      properties:
        packs: { description: "The number of packs that are finished or sent, counting supplements." }
        sent: { description: When the latest pack was sent. }
        omitted: { description: The number of papers added since the last pack was created. }
        asks: { description: The ids of the questions to answer when sending. }
    PackRecipient:
      x-record: org.candour.api.meetings.packs.PackDispatchResponse$RecipientResponse
      properties:
        emailed: { description: "Whether sending emails them. False without an address or a mail server." }
    PackTask:
      x-record: org.candour.api.meetings.packs.PackDispatchResponse$TaskResponse
      properties:
        obstacle: { description: Why sending the pack will not complete this step. }
    PackLine:
      x-record: org.candour.api.meetings.packs.AbstractPacksResource$PacksResponse$PackLineResponse
      properties:
        number: { description: "1 for the first pack; higher numbers are supplements." }
        pages: { description: "0 while it is being generated." }
    Pack:
      x-record: org.candour.api.meetings.packs.PackResponse
      properties:
        marking: { description: The protective marking of each page. }
        pages: { description: "0 while it is being generated." }
        takenOff: { description: "A line for each item on the pack's agenda that has since been taken off the meeting's." }
        frontSheet:
          description: "The labelled lines of page 1, then those of each case's summary. A summary is also the first of its case's `parts`."
    FrontSection:
      x-record: org.candour.api.meetings.packs.PackResponse$FrontSectionResponse
    FrontLine:
      x-record: org.candour.api.meetings.packs.PackResponse$FrontLineResponse
      properties:
        warning: { description: "Whether the line is emphasised, as for a return that was not received." }
    PackNote:
      type: object
      required: [part]
      additionalProperties: false
      properties:
        part: { type: integer, format: int32, minimum: 1, description: "The position in the pack's `parts`, starting at 1." }
        text: { type: string, maxLength: 10000, description: "Replaces the previous note. Omit to delete it." }
    PackFile:
      x-record: org.candour.api.meetings.packs.PackResponse$PackFileResponse
      description: The status of the PDF. Absent until it is requested.
      properties:
        done: { description: The number of parts completed. }
        percent: { description: "The share of the work that is done. 0 while the PDF is queued." }
        failure: { description: "Why it failed, as a message for the user." }
    PackPart:
      x-record: org.candour.api.meetings.packs.PackResponse$PackPartResponse
      properties:
        firstPage: { description: "0 if the part is not in the PDF." }
        shown: { description: "Whether the caller may read the part. For hidden parts, only the pages are given." }
        source: { description: "The part's author and date." }
        reference: { description: "The case reference. Absent for a part that belongs to the meeting itself." }
        file: { description: "The id of an attached file, which can be downloaded from the files of the case or meeting." }
        notPrinted: { description: Why that file is not in the PDF. }
        remarks: { description: "How the printed pages differ from that file, such as a simplified layout or omitted comments." }
        replaces: { description: "A sentence that names the version of that file in an earlier pack, with its page." }
        replacedBy: { description: "A sentence that names the version of that file in a later pack, with its page." }
        note: { description: The caller's private note on the part. }
    Passage:
      x-record: org.candour.api.meetings.packs.PackResponse$PassageResponse
      description: "A paragraph, a question with its answer, or a table."
      properties:
        heads: { description: "The column headings, for a table." }
        onPages: { description: "The page of each row, or of the whole passage." }
    Meetings:
      x-record: org.candour.api.meetings.MeetingsResource$Meetings
    Bodies:
      x-record: org.candour.api.meetings.MeetingsResource$Bodies
    BodyRow:
      x-record: org.candour.api.meetings.MeetingsResource$BodyRow
    Body:
      x-record: org.candour.api.meetings.BodyResponse
      properties:
        body: { description: Empty for the duties that belong to no body. }
        day: { description: The date that the response applies to. }
        tag: { description: "The ETag, without its quotation marks." }
        programme:
          description: "The body's held, scheduled and missing meetings."
        agenda:
          description: "The body's standing agenda items, for all months."
    Recurring:
      x-record: org.candour.api.meetings.RecurringObligationResponse
      description: "One occurrence of a requirement outside any review, and its status."
      properties:
        by: { description: The due date (inclusive). }
    Duties:
      x-record: org.candour.api.meetings.DutiesResource$Duties
    StandingDuty:
      x-record: org.candour.api.meetings.StandingDutyResponse
      properties:
        body: { description: The body that the duty belongs to. Absent if there is none. }
        often: { description: "The frequency, as text." }
        tells: { description: The recipients of the outcome. }
        due: { description: "The last day of the oldest period that is still owed. A missed period is owed until the duty is done for it or a later one. Absent if nothing is due." }
        mayRecord: { description: Whether the caller may record the duty as done. }
        opens: { description: "The type of matter in which the work is done. Finishing one, or sending its report, meets the duty." }
    DutyWork:
      x-record: org.candour.api.meetings.StandingDutyResponse$WorkResponse
      description: A matter that met the duty.
      properties:
        covers: { description: The last day of the period that its report covers. }
    DutyDone:
      x-record: org.candour.api.meetings.StandingDutyResponse$DoneResponse
      properties:
        place: { description: The sequence number of its journal entry. }
        note: { description: The evidence. }
        covers: { description: The last day of the period that the report covers. }
        gaps: { description: "What the minutes lacked when they were sent, under an earlier release that allowed it." }
    AgendaItem:
      x-record: org.candour.api.meetings.AgendaItemResponse
      properties:
        months:
          type: array
          description: "The months in which the item is on the agenda, numbered from 1. Empty means every meeting."
          items: { type: integer, minimum: 1, maximum: 12 }
        publicity: { description: Only public items are shown to the public. }
        because: { description: The reason for the exemption. }
    Attendance:
      x-record: org.candour.api.meetings.MeetingsResource$Attendance
    AttendedRow:
      x-record: org.candour.application.meetings.MemberAttendanceRow
      properties:
        meetings: { description: The number of meetings held while the member had a seat. }
        apologies: { description: "The number of meetings missed with apologies." }
        deputies: { description: The number of those meetings to which the member sent a deputy. }
    MinutesEntry:
      description: "An operation on minutes, selected by `do`."
      oneOf:
        - $ref: "#/components/schemas/WriteMinutes"
        - $ref: "#/components/schemas/SendMinutes"
        - $ref: "#/components/schemas/ConfirmMinutes"
        - $ref: "#/components/schemas/ReturnMinutes"
      discriminator:
        propertyName: do
        mapping:
          write-minutes: "#/components/schemas/WriteMinutes"
          send-minutes: "#/components/schemas/SendMinutes"
          confirm-minutes: "#/components/schemas/ConfirmMinutes"
          return-minutes: "#/components/schemas/ReturnMinutes"
    WriteMinutes:
      description: Adds text alongside a part generated from the journal. Business unit only. After the minutes are confirmed, this starts the next version.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, part, seen]
          properties:
            do: { type: string, enum: [write-minutes] }
            part: { type: string, maxLength: 200 }
            text: { type: string, maxLength: 20000, description: "The complete text. Omit to clear it." }
            seen: { type: string, maxLength: 200, description: "The `mark` last read for the part. If a colleague has since changed the part, nothing is recorded and the response is 412." }
    SendMinutes:
      description: Sends the minutes for confirmation. Business unit only.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [send-minutes] }
            chair: { type: string, minLength: 1, maxLength: 80, description: "One of `chairs`. Defaults to the first." }
    ConfirmMinutes:
      description: Confirms the minutes. For the person they were sent to.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place]
          properties:
            do: { type: string, enum: [confirm-minutes] }
            place: { type: integer, format: int64, minimum: 1, description: "The `place` last read from `sent`." }
    ReturnMinutes:
      description: Returns the minutes for changes. For the person they were sent to.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place, reason]
          properties:
            do: { type: string, enum: [return-minutes] }
            place: { type: integer, format: int64, minimum: 1 }
            reason: { type: string, maxLength: 20000 }
    WaitingMinutes:
      x-record: org.candour.api.meetings.minutes.MinutesResponse$WaitingMinutes
    WaitingMinutesRow:
      x-record: org.candour.api.meetings.minutes.MinutesResponse$WaitingRow
      properties:
        back: { description: "True if the minutes were returned for changes, false if they await confirmation." }
    Minutes:
      x-record: org.candour.api.meetings.minutes.MinutesResponse
      properties:
        version: { description: "0 if no minutes are available to the caller yet." }
        confirmed: { description: The number of confirmed versions. }
        back: { description: The reason why the minutes were returned. }
        leftOut: { description: "The number of items omitted because the caller cannot access their cases." }
        writes: { description: Whether the caller may edit the minutes. }
        confirms: { description: Whether the minutes await the caller's confirmation. }
        chairs: { description: The people that the minutes can be sent to. }
    MinutesSending:
      x-record: org.candour.api.meetings.minutes.MinutesResponse$SendingResponse
      properties:
        place: { description: The sequence number of the entry in the body's journal that sent the minutes. }
        chair: { description: The name of the person who confirms the minutes. }
        hash: { description: "The hex hash of that entry, once the minutes are confirmed." }
    MinutesConfirmer:
      x-record: org.candour.api.meetings.minutes.MinutesResponse$ConfirmerResponse
      properties:
        awayUntil: { description: "Their last day of absence, if they are away today." }
    MinutesPart:
      x-record: org.candour.api.meetings.minutes.MinutesResponse$MinutesPartResponse
      properties:
        part: { description: "The part's id. For an agenda item, this is the item's id." }
        says: { description: "The text generated from the journal when the minutes were sent." }
        now: { description: "The text generated from the journal today, if different." }
        text: { description: The text added by the business unit. }
        mark: { description: The version marker of that text. }
    Expected:
      x-record: org.candour.api.meetings.MeetingResponse$ExpectedResponse
      properties:
        comes: { description: "The person's reply. Absent if they have not replied." }
        deputy: { description: "The person id of the deputy attending in their place." }
        deputies: { description: "The person ids of their eligible deputies." }
    Meeting:
      x-record: org.candour.api.meetings.MeetingResponse
      properties:
        mode: { $ref: "#/components/schemas/Mode" }
        chair: { description: "The person in the chair, if any." }
        agenda:
          description: "The agenda items that the framework requires in addition to cases."
        joiningLink: { description: "The online joining link. Shown to expected attendees and users who administer the body's meetings." }
        place: { description: "The room or address. Shown to the same users as the joining link." }
        minutes: { description: "The length. Without it, calendars show one hour." }
        expected:
          description: "The expected attendees and their replies. Users who do not administer the body's meetings see only themselves."
    Attendee:
      x-record: org.candour.api.meetings.AttendeeResponse
      properties:
        as: { $ref: "#/components/schemas/AttendanceClass" }
        mode: { $ref: "#/components/schemas/Mode" }
    MeetingItem:
      x-record: org.candour.api.meetings.MeetingResponse$ItemResponse
      properties:
        number: { description: "Its number among the business and cases, such as `2`, or `2a` for a late item." }
        chair: { description: "A description of who chairs the item." }
        mayChair: { description: "The person ids of the participants who may chair the item." }
        underChair:
          description: The reasons why the item cannot be decided under the current chair.
          allOf: [{ $ref: "#/components/schemas/Reason" }]
        withdrawn: { description: The number of people who withdraw because of an interest. }
        invited: { description: "The person ids of those invited to the item." }
    Quorum:
      x-record: org.candour.api.meetings.QuorumResponse
    QuorumNeed:
      x-record: org.candour.api.meetings.QuorumResponse$NeedResponse
    NotCounted:
      x-record: org.candour.api.meetings.QuorumResponse$NotCountedResponse
    Seat:
      x-record: org.candour.api.meetings.MeetingResponse$SeatResponse
      properties:
        counts: { description: Whether the seat counts towards the quorum. }
        votes: { description: Whether the seat has a vote. }
    Candidate:
      x-record: org.candour.application.meetings.MeetingView$Candidate
    MeetingChangedProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          required: [current]
          properties:
            current: { $ref: "#/components/schemas/Meeting" }
    BusinessChangedProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          required: [current]
          properties:
            current: { $ref: "#/components/schemas/MeetingBusiness" }
